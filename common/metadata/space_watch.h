// Watches the free space on a master's metadata disk, so that the master can refuse changes before a write fails. The idea is that
// of HDFS's NameNodeResourceChecker.
//
// Thread: Update from one thread at a time; the other methods from any.
// Owner:  the master. The disk and the metrics outlive it.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>

#include "common/observe/metrics.h"
#include "common/storage/disk.h"

namespace tusk::metadata {

// A disk that was full needs an eighth more than the reserve, so that the state does not flap at the limit.
uint64_t BytesNeeded(uint64_t reserve_bytes, bool was_full);

class SpaceWatch {
 public:
  SpaceWatch(storage::Disk& disk, std::string directory, uint64_t reserve_bytes, observe::Metrics& metrics);

  // Measures the disk with one system call, and logs a change of state. If the measurement fails, the state stays as it is.
  void Update();
  bool full() const { return full_; }
  bool has_room_to_delete() const { return available_bytes_ >= reserve_bytes_ / 2; }
  // Returns the cause and the remedy, or an empty string while there is room.
  std::string reason() const;
  // Returns kNoSpace with the reason while the disk is full.
  Status CheckRoom() const;
  // Returns the JSON object `status`, which is not empty, with the fields metadata_* added.
  std::string AddToStatus(std::string status) const;

 private:
  storage::Disk& disk_;
  const std::string directory_;
  const uint64_t reserve_bytes_;
  std::atomic<uint64_t> available_bytes_ = 0;
  std::atomic<bool> full_ = false;
  observe::Gauge &full_gauge_, &available_gauge_;
};

}  // namespace tusk::metadata
