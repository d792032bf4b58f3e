// Prepares a directory or file that will stand in for another one, or replace it.
//
// Errors: those of FileSystem. kPermissionDenied also if the caller may not write to the original and is not in its group.
// Thread: any; blocks.
#pragma once

#include <optional>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

// Gives the caller's empty directory `copy` the group, mode, ACL and policies of `original`, so that what is created in
// either gets the same attributes. The owner, quotas and extended attributes are not copied.
Status CopyDirectoryAttributes(FileSystem& fs, const std::string& original, const std::string& copy);

// Gives the caller's file `copy` the group, mode and ACL of the file `original`. A `mode` stands in for the original's, and
// so also bounds the entries of the ACL until the copy gets another mode.
Status CopyFilePermissions(FileSystem& fs, const FileStatus& original, const FileStatus& copy, std::optional<uint16_t> mode = {});

}  // namespace tusk::dfs
