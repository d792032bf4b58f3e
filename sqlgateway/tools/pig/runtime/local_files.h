// This machine's files behind the interface of the DFS, for Pig's local mode. What only the DFS has is refused.
//
// Durability: Close syncs a file unless it was created as not durable, and a rename syncs the directories. RenameAll is not atomic.
// Thread: any.
#pragma once

#include <memory>

#include "dfs/client/file_system.h"

namespace tusk::sql::pig {

// Its home is the current directory of the process.
std::shared_ptr<dfs::FileSystem> MakeLocalFiles();

}  // namespace tusk::sql::pig
