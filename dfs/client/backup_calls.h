// What a backup and its restore ask of the DFS beyond dfs::FileSystem. All of it is the superuser's.
//
// A snapshot learns the lengths of open files shortly before it is taken. A writer could sync a log in between, and then commit
// something that relies on it. While the writes are held nobody learns of new bytes, so the snapshot is a state that a power cut
// could have left, from which every service recovers.
//
// Thread: any; calls block.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include <vector>
#include "dfs/client/file_system.h"

namespace tusk::dfs {

class NameNodeLink;

// Returns the number that a file in a snapshot has, or had, outside it.
inline InodeId InodeOutsideSnapshot(InodeId seen) { return InodeId(seen.value() & ((uint64_t{1} << 44) - 1)); }

class BackupCalls {
 public:
  explicit BackupCalls(ClientOptions options);
  ~BackupCalls();

  struct Quota {
    InodeId directory;
    int64_t names = kNoQuota, space = kNoQuota;
  };
  struct Facts {
    uint64_t cluster_id = 0, next_inode = 0;
    std::string hold_token;
    std::vector<Quota> quotas{};
  };
  Result<Facts> Prepare();

  // Calls `work` while no live DataNode acknowledges a write. They go on by themselves after `limit`.
  // Errors: kAborted unless all of them have held their writes until `work` returned.
  Status WithWritesHeld(std::chrono::milliseconds limit, const std::function<Status()>& work);

  // New files get at least this number from now on.
  Status ReserveInodes(uint64_t next_inode);
  // Makes the missing ones, without contents, and gives all their owners, modes and times. A directory comes before its contents.
  // An inode of 0 stands for a new number.
  Status RestoreInodes(std::span<const FileStatus> files);

 private:
  const std::unique_ptr<NameNodeLink> link_;
};

}  // namespace tusk::dfs
