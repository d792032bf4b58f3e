// Finds what somebody has set on a directory, apart from what its version covers (dfs/client/versioned_listing.h).
//
// Errors: FailedCondition if the directory has gone, and those of the DFS.
// Thread: any; blocks.
#pragma once

#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs::s3gateway {

// Returns whether the directory has an attribute other than its record, has an erasure coding policy, or allows snapshots.
// `files` has the user's rights, and `own_files` the gateway's.
Result<bool> HasUnversionedSettings(FileSystem& files, FileSystem& own_files, const std::string& path);

}  // namespace tusk::dfs::s3gateway
