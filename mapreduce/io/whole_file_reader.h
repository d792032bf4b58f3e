// A file as one record: its path and all its bytes, decompressed where its name says that it is compressed.
//
// Errors: Next answers false and status() tells: kResourceExhausted for a file of more than `max_bytes`, else as SplitSource.
// Thread: one.
#pragma once

#include <string>
#include <string_view>

#include "mapreduce/io/split_source.h"
#include "mapreduce/records/progress.h"

namespace tusk::mr {

class WholeFileReader {
 public:
  WholeFileReader(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress, uint64_t max_bytes)
      : fs_(fs), split_(split), progress_(progress), max_bytes_(max_bytes) {}

  bool Next();
  // For Map(std::string_view path, std::string_view bytes, Out&).
  template <class F>
  void Apply(F&& call) {
    call(std::string_view(split_.path), std::string_view(bytes_));
  }
  const Status& status() const { return status_; }
  uint64_t records() const { return records_; }
  uint64_t bytes() const { return bytes_.size(); }

 private:
  Status ReadAll();

  dfs::FileSystem& fs_;
  const InputSplit split_;
  TaskProgress& progress_;
  const uint64_t max_bytes_;
  std::string bytes_;
  uint64_t records_ = 0;
  Status status_;
};

}  // namespace tusk::mr
