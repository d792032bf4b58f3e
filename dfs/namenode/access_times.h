// When files were last read: noted at each open that finds an access time older than dfs.access_time_precision, and written into
// the namespace later, many files with one entry, so that no reader waits for the log.
//
// Thread:   namespace loop.
// Recovery: none: what is noted and not yet written is lost with the process, and noted again by the next reader.
#pragma once

#include <set>

#include "common/runtime/task.h"
#include "dfs/namenode/records/records.h"

namespace tusk::dfs::namenode {

class Core;

class AccessTimes {
 public:
  // Somebody begins to read this file. kNotLeader: its time is due, and only the leader can record that.
  Status Note(const Core& core, InodeId file, const Inode& inode);
  // Proposes what is noted, in entries of bounded work. Not in safe mode.
  Task<void> Write(Core& core);

 private:
  std::set<InodeId> read_;
};

}  // namespace tusk::dfs::namenode
