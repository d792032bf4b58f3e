// One pass over the directories with a policy, some names at a time, which finds the blocks to encode and groups them.
//
// Thread:   namespace loop.
// Recovery: volatile. A new leader begins a new pass.
#pragma once

#include <deque>
#include <vector>

#include "dfs/namenode/namespace/tree_cursor.h"
#include "dfs/namenode/stripes/decisions.h"

namespace tusk::dfs::namenode {

class Core;

class ColdSearch {
 public:
  // Looks at a bounded number of names and blocks, and appends the groups that it has completed. `now_ms` is the namespace's time.
  void Step(const Core& core, int64_t now_ms, std::deque<BlockGroup>& groups);
  bool is_done() const { return is_done_; }
  // Of all blocks that the pass has found old enough and replicated, whether or not they are in a group.
  uint64_t found_bytes() const { return found_bytes_; }

 private:
  void EnterNextRoot(const View& view);
  size_t Collect(const Core& core, int64_t now_ms, InodeId id);
  void Group(std::deque<BlockGroup>& groups);

  InodeId root_;  // the last one that was entered
  ErasureCode code_;
  TreeCursor cursor_;
  std::vector<ColdBlock> window_;
  uint64_t found_bytes_ = 0;
  bool is_done_ = false;
};

// Whether the block is replicated, healthy and in no stripe.
bool IsReadyToEncode(const Core& core, const Block& block);

}  // namespace tusk::dfs::namenode
