// Builds the directory of a scheduler from a backup. It becomes the first member of its group.
//
// Thread: any; the call blocks.
#pragma once

#include <string>
#include <vector>

#include "workflow/client/client.h"

namespace tusk::flow {

// Returns the names of those that were not paused before.
Result<std::vector<std::string>> PauseAllFlows(ExportedFlows* flows);

Status RestoreScheduler(const ExportedFlows& flows, const std::string& directory);

}  // namespace tusk::flow
