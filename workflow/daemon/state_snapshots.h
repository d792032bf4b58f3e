// Snapshot files of the scheduler's state (docs/developing/formats/workflow-steps.md).
//
// Errors:     kCorruption names the file.
// Durability: a snapshot is synced and renamed into place before older ones are removed.
// Thread:     one at a time. All methods block on the disk.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/storage/disk.h"
#include "coordination/master/master_state.h"
#include "workflow/core/state.h"

namespace tusk::flow {

struct LoadedState {
  State state{};
  coordination::LogIndex index = 0;
  uint64_t bytes = 0;
};

class StateSnapshots {
 public:
  StateSnapshots(storage::Disk& disk, std::string directory) : disk_(disk), directory_(std::move(directory)) {}

  // Returns the newest snapshot, or an empty state.
  Result<LoadedState> Load() const;
  // `state` is State::Snapshot after the entry at `index`.
  Result<coordination::SnapshotFile> Write(coordination::LogIndex index, std::string_view state) const;
  // Makes the file, which is in the same file system, the newest snapshot. After an error nothing has changed.
  Result<LoadedState> Install(const coordination::SnapshotFile& file) const;

 private:
  std::string PathOf(coordination::LogIndex index) const;
  Result<std::vector<coordination::LogIndex>> Indexes() const;
  Result<LoadedState> Read(const coordination::SnapshotFile& file) const;
  void RemoveBefore(coordination::LogIndex index) const;

  storage::Disk& disk_;
  const std::string directory_;
};

}  // namespace tusk::flow
