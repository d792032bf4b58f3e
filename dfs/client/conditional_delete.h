// Deletes a file if some conditions hold at that moment. Unlike a removal in an atomic change, it uses the trash.
//
// Errors: FailedCondition, and those of Delete. kUnimplemented while a NameNode has release 0.3.0 or an earlier one.
// Thread: any.
#pragma once

#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "dfs/protocol/atomic_change.h"

namespace tusk::dfs {

Status DeleteIf(FileSystem& files, const std::string& path, const std::vector<PathCondition>& conditions);

}  // namespace tusk::dfs
