// The moments of a batch at which a driver can be killed, or anything it needs.
//
//   before     the batch before is given out, and nothing of this one is there
//   begun      the first record has been read
//   middle     the program has some of the records
//   made       the tasks have made all changes and outputs; nothing is written
//   half       the commit is written in part
//   written    the commit is written, and not yet on disk for sure
//   committed  it is on disk, and nothing of it is given out
//   snapshot   the log goes on in a new file: a snapshot is being written
//   turned     the snapshot is there, and the old files are to go
// Thread: the driver's.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

inline constexpr std::array<std::string_view, 9> kCrashPoints = {"before",  "begun",     "middle",   "made",  "half",
                                                                 "written", "committed", "snapshot", "turned"};

class CrashPoints {
 public:
  // `there`: called whenever the stream is at this point. `middle`: a record in the middle of a batch, counted from 1.
  CrashPoints(std::string_view point, std::function<void()> there, uint64_t middle)
      : point_(point), there_(std::move(there)), middle_(middle) {}
  void BeginBatch();
  void TakeRecord();
  bool has_records() const { return records_ > 0; }
  bool Is(std::string_view point) const { return point == point_; }
  void Reach(std::string_view point) const {
    if (Is(point)) there_();
  }

 private:
  const std::string point_;
  const std::function<void()> there_;
  const uint64_t middle_;
  uint64_t records_ = 0;  // of the batch
};

// Files whose log knows these moments.
class FilesWithCrashPoints final : public StreamFiles {
 public:
  FilesWithCrashPoints(StreamFiles* files, CrashPoints* points) : files_(*files), points_(*points) {}
  Result<std::vector<std::string>> Names(const std::string& folder) override { return files_.Names(folder); }
  Result<std::string> Read(const std::string& path) override { return files_.Read(path); }
  Result<std::unique_ptr<GrowingFile>> Create(const std::string& path) override;
  Result<uint64_t> TakeOver(const std::string& path) override { return files_.TakeOver(path); }
  Result<std::unique_ptr<GrowingFile>> Append(const std::string& path, uint64_t length) override {
    return files_.Append(path, length);
  }
  Status Delete(const std::string& path) override;
  Status Join(const std::string& first, const std::vector<std::string>& others) override { return files_.Join(first, others); }

 private:
  StreamFiles& files_;
  CrashPoints& points_;
};

}  // namespace tusk::stream
