// The highest epoch of a JobTracker that this TaskTracker has seen. An order with a lower one comes from a leader that has been
// replaced, and is refused. The file is described in docs/developing/formats/job-journal.md.
//
// Durability: Obey returns ok only when the epoch is on a disk. Each disk that works has a copy, which is overwritten in place,
//             so that this works on a full disk.
// Thread:     tasktracker loop, but for Open and Stop, which block. The file is written on a thread of its own, because the pool
//             may be busy with downloads.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/runtime/worker_pool.h"
#include "common/storage/disk.h"

namespace tusk::mr::tasktracker {

std::string EpochFileText(uint64_t epoch);
// kCorruption: EpochFileText has not made this text.
Result<uint64_t> ParseEpochFile(std::string_view text);

class EpochFence {
 public:
  // Returns the directories whose disks work. After Open it is called on the loop.
  using Directories = std::function<std::vector<std::string>()>;
  // `raised` is called on the loop whenever the highest epoch has grown.
  static Result<std::unique_ptr<EpochFence>> Open(storage::Disk& disk, Directories directories, std::function<void()> raised);

  uint64_t highest() const { return highest_; }
  // kStaleEpoch: a higher epoch was seen, before the call or while it waited for the disk.
  Task<Status> Obey(uint64_t epoch);
  void Stop() { writer_.Stop(); }

 private:
  EpochFence(storage::Disk& disk, Directories directories, uint64_t epoch, std::function<void()> raised);
  Status CheckCurrent(uint64_t epoch);

  storage::Disk& disk_;
  const Directories directories_;
  const std::function<void()> raised_;
  uint64_t highest_ = 0, durable_ = 0;
  uint64_t last_refused_ = 0;
  WorkerPool writer_{{"tasktracker-epoch", 1, 1024}};
};

}  // namespace tusk::mr::tasktracker
