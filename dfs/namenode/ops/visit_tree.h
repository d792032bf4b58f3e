// Looks at a whole tree some names at a time, so that other requests run in between. What changes meanwhile is seen as it was or
// as it is, or not at all.
//
// Thread: namespace loop. Lifetime: core and view must outlive the task.
#pragma once

#include <functional>
#include <string>

#include "common/runtime/task.h"
#include "dfs/namenode/core.h"
#include "dfs/namenode/namespace/permission.h"

namespace tusk::dfs::namenode {

struct TreeVisitor {
  // The first too, each before its names. A status that is not ok ends the visit.
  std::function<Status(InodeId id, const Inode& directory)> directory;
  std::function<Status(const Dirent& file)> file{};  // or a symlink; none: they are passed over
};
Task<Status> VisitTree(Core& core, const View& view, InodeId top, TreeVisitor visitor);

// Whoever deletes a tree must have every right of each directory in it that is not empty, and own what is in others' sticky
// directories, as in HDFS. kPermissionDenied.
Task<Status> CheckMayDeleteTree(Core& core, const Identity& who, std::string path);
// Whether a rename would put a directory where the trash is emptied. The superuser does that, so the caller needs the right to
// delete the tree.
bool MovesIntoTrash(const View& view, std::string_view from, std::string_view to, bool exact);
// What moves from under one quota to another is counted by the entry that moves it: a tree for which that would take long is
// refused here. kFailedPrecondition; `instead` says what to do.
Task<Status> CheckCountedSoon(Core& core, std::string from, std::string to, std::string instead);

}  // namespace tusk::dfs::namenode
