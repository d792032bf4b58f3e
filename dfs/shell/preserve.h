// What -p keeps of a file when it is copied: times, ownership, permission, ACL, extended attributes.
//
// The owner is kept as far as the caller may give files away, as with cp -p: else the copy is theirs. Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

struct Preserve {
  bool times = false, ownership = false, permission = false, acl = false, xattrs = false;
  // The ETag and metadata of an S3 object, which only a source in the DFS can have.
  bool object_record = false;
  bool any() const { return times || ownership || permission || acl || xattrs; }
};
// Of the letters t o p a x; none: times, ownership and permission, as Hadoop has it. An ACL brings the permission with it.
Preserve ParsePreserve(std::string_view letters);

// What is known of a local file, as the DFS tells it of its own; symlinks are followed, but for a directory `symlink` tells of
// one. Of "-" only the name is known. Errors: a sentence for the user.
Result<FileStatus> LocalStatus(const std::string& path);

// For a path of the DFS; `source` is as it was listed, there or here.
Status PreserveInDfs(FileSystem& fs, const FileStatus& source, const std::string& to, const Preserve& what);
// For a local file or directory: times, ownership and permission. A device keeps its own.
Status PreserveToLocal(const FileStatus& source, const std::string& to);

}  // namespace tusk::dfs::shell
