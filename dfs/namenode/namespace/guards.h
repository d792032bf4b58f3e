// Applies the guard of a new directory (dfs/protocol/directory_guard.h).
//
// Thread: namespace loop.
#pragma once

#include "dfs/namenode/namespace/tree.h"

namespace tusk::dfs::namenode {

// `made` has its parent, name and owner, and the permissions that it would have without a guard.
void ApplyGuard(const View& view, Inode& made);

}  // namespace tusk::dfs::namenode
