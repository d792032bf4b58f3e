// Renames files and changes attributes in one log entry of the NameNode, if some conditions hold at that moment.
//
// During a rolling upgrade from 0.2.0, and on a file system without a NameNode, only the renames are one step. The conditions are
// then checked just before it, and the attributes are changed just after it.
// Errors: FailedCondition, and those of RenameAll and of the attributes' own requests.
// Thread: any.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/atomic_change.h"

namespace tusk::dfs {

// The paths of conditions and attributes are those before the renames.
struct AtomicChange {
  std::vector<PathCondition> conditions{};
  std::vector<AttributeChange> attributes{};
  std::vector<RenameStep> renames{};
  // The sources of this many first renames get the time of the change as their time of modification.
  size_t touched_renames = 0;
  // Whether safe mode is an error at once, whatever the client's options say.
  bool fails_in_safe_mode = false;

  bool operator==(const AtomicChange&) const = default;
};

struct ChangeOutcome {
  // Trees that are too large for one entry, or that have a file of another owner, are changed after it, file by file.
  // This is the first error of that. The other files have been changed if it is kPermissionDenied.
  Status unfinished{};
};

Result<ChangeOutcome> ChangeAtomically(FileSystem& files, const AtomicChange& change);

// Returns the path that `path` has after the renames.
std::string PathAfterRenames(const std::vector<RenameStep>& renames, std::string path);

// Returns where the inode is now, for example in a trash. kNotFound, kPermissionDenied.
Result<std::string> LocateInode(FileSystem& files, InodeId inode);

}  // namespace tusk::dfs
