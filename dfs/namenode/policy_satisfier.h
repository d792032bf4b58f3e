// Moves replicas of trees that somebody asked it for (satisfy_storage_policy) to the types of storage that their policies want.
//
// It walks over the files of one tree after the other, some blocks at a time, and has a bounded number of them on their way. A
// block that two moves a replica did not bring home, whose repair does not end, or for which there is no better place, is left
// where it is.
//
// Thread:   namespace loop.
// Recovery: the roots come from the state; after a restart the walk over a tree begins anew, and finds less to do.
#pragma once

#include <deque>
#include <map>

#include "common/base/clock.h"
#include "common/runtime/task.h"
#include "dfs/namenode/namespace/tree_cursor.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::namenode {

class Core;

class PolicySatisfier {
 public:
  void Load(const View& view);
  void Add(InodeId root);
  // Once in a while. Proposes an entry when a tree is done.
  Task<void> Step(Core& core);
  size_t roots() const { return roots_.size(); }
  size_t moving() const { return moving_.size(); }

 private:
  struct Moving {
    InodeId file;
    int moves = 0;
    TimePoint begun;  // its last move, or the wait for something else to end
  };
  void Follow(Core& core);
  void Walk(Core& core);
  size_t LookOn(Core& core);
  void Begin(Core& core, BlockId block, const StoragePolicy& policy);

  std::deque<InodeId> roots_;
  bool begun_ = false;     // the first
  TreeCursor cursor_;      // in its tree
  InodeId file_;           // whose blocks are being looked at; 0: none
  size_t next_block_ = 0;  // of it
  std::map<BlockId, Moving> moving_;
  uint64_t stuck_ = 0;  // blocks of its tree that found no better place
};

}  // namespace tusk::dfs::namenode
