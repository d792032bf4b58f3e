// Renames files and changes attributes in one log entry of the NameNode, if some conditions hold at that moment.
//
// During a rolling upgrade from 0.2.0, and on a file system without a NameNode, only the renames are one step. The conditions are
// then checked just before it, and the attributes are changed just after it. Versions, new directories, joins and removals are then
// refused with kUnimplemented.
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

// The order is: conditions, new directories, the join, attributes, removals, renames.
struct AtomicChange {
  std::vector<PathCondition> conditions{};
  std::vector<AttributeChange> attributes{};
  std::vector<RenameStep> renames{};
  // The sources of this many first renames get the time of the change as their time of modification.
  size_t touched_renames = 0;
  // Whether safe mode is an error at once, whatever the client's options say.
  bool fails_in_safe_mode = false;
  // The parent of each must exist by then, and it must not.
  std::vector<std::string> directories{};
  // The blocks of the other files are appended to the first one, as by Concat.
  std::vector<std::string> joined{};
  // These files and empty directories are deleted for good. One that does not exist is no error.
  std::vector<std::string> removals{};

  bool operator==(const AtomicChange&) const = default;
};

struct ChangeOutcome {
  // Trees that are too large for one entry, or that have a file of another owner, are changed after it, file by file.
  // This is the first error of that. The other files have been changed if it is kPermissionDenied.
  Status unfinished{};
};

Result<ChangeOutcome> ChangeAtomically(FileSystem& files, const AtomicChange& change);

// Closes a new file if the conditions hold, and changes the attributes in the same step, before the file takes the path that it
// becomes (CreateOptions). After an error the stream is given up, as after a failed Close.
Status CloseAtomically(OutputStream& stream, const std::vector<PathCondition>& conditions,
                       const std::vector<AttributeChange>& attributes);

// Returns the path that `path` has after the renames.
std::string PathAfterRenames(const std::vector<RenameStep>& renames, std::string path);

// Returns where the inode is now, for example in a trash. kNotFound, kPermissionDenied.
Result<std::string> LocateInode(FileSystem& files, InodeId inode);

}  // namespace tusk::dfs
