// Records of a fixed length: those that begin in the split. The sort benchmark's are 100 bytes, 10 of them the key.
//
// Errors: as SplitSource; a file whose length is not a whole number of records is refused with its path.
// Thread: one.
#pragma once

#include <memory>
#include <string_view>

#include "mapreduce/io/split_source.h"
#include "mapreduce/records/progress.h"

namespace tusk::mr {

class FixedRecordReader {
 public:
  FixedRecordReader(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress, size_t record_bytes, size_t key_bytes);

  bool Next() {
    if (static_cast<size_t>(filled_ - cursor_) < record_bytes_ && !Refill()) return false;
    record_ = cursor_;
    cursor_ += record_bytes_;
    ++records_;
    return true;
  }
  // For Map(std::string_view key, std::string_view value, Out&).
  template <class F>
  void Apply(F&& call) {
    call(std::string_view(record_, key_bytes_), std::string_view(record_ + key_bytes_, record_bytes_ - key_bytes_));
  }
  const Status& status() const { return status_; }
  uint64_t records() const { return records_; }
  uint64_t bytes() const { return records_ * record_bytes_; }

 private:
  bool Refill();
  bool Fail(Status status);

  dfs::FileSystem& fs_;
  const InputSplit split_;
  TaskProgress& progress_;
  const size_t record_bytes_;
  const size_t key_bytes_;
  std::unique_ptr<SplitSource> source_;
  std::unique_ptr<char[]> buffer_;
  size_t capacity_ = 0;
  const char* cursor_ = nullptr;
  const char* filled_ = nullptr;
  const char* record_ = nullptr;
  bool ended_ = false;
  uint64_t records_ = 0;
  Status status_;
};

}  // namespace tusk::mr
