// A snapshot of the tree as a file: blocks, each with a checksum that covers all before it, so that none can be missing.
//
// Format:     docs/developing/formats/coordination.md.
// Durability: Finish syncs the file, gives it its name, and syncs the folder.
// Errors:     kCorruption for anything but a whole file.
// Thread:     one at a time; all block.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "common/storage/disk.h"
#include "coordination/group/machine.h"

namespace tusk::coordination {

class SnapshotFileWriter {
 public:
  // snapshot.path is where the file will be.
  static Result<std::unique_ptr<SnapshotFileWriter>> Create(storage::Disk& disk, Snapshot snapshot);
  Status Append(std::string_view chunk);  // not empty
  Status Finish();

 private:
  SnapshotFileWriter(storage::Disk& disk, Snapshot snapshot) : disk_(disk), snapshot_(std::move(snapshot)) {}
  Status Write(std::string_view block);

  storage::Disk& disk_;
  const Snapshot snapshot_;
  std::unique_ptr<storage::File> file_;
  uint64_t end_ = 0;
  uint32_t checksum_ = 0;
};

// What it says of itself, after `visit` has seen every chunk.
Result<Snapshot> ReadSnapshotFile(storage::Disk& disk, const std::string& path,
                                  const std::function<Status(std::string_view)>& visit);

}  // namespace tusk::coordination
