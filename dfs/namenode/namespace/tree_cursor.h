// Walks over a tree one name at a time, depth first, while the namespace changes. What changes meanwhile may be missed, or seen twice.
//
// Thread: namespace loop.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "dfs/namenode/namespace/tree.h"

namespace tusk::dfs::namenode {

class TreeCursor {
 public:
  // The names of this directory come next.
  void Enter(InodeId directory) { open_.push_back({directory}); }
  bool is_done() const { return open_.empty(); }
  // Returns the next name's inode, or nothing at the end of a directory. The walk must not be done.
  std::optional<Dirent> Next(const View& view);

 private:
  struct Directory {
    InodeId inode;
    std::string after{};  // the last name that was looked at
  };
  std::vector<Directory> open_;  // those that are not at their end, from the top
};

}  // namespace tusk::dfs::namenode
