// Decides how many masters a local cluster has, and changes them while it runs: `tusk cluster grow` and `tusk cluster replace`.
// Both run the `tusk haadmin member` commands that an operator runs for real machines.
//
// Recovery: an interrupted change is completed by running the same command again.
// Thread:   the main one; the functions block and print their progress.
#pragma once

#include <string>

#include "cluster/launcher/layout.h"
#include "common/base/status.h"

namespace tusk::cluster {

// Sets `masters` and `grown_roles` from `wanted` (0: no wish) and from the directories that exist.
// kFailedPrecondition: the cluster has more masters than `wanted`.
Status ChooseMasters(const std::string& directory, int wanted, ClusterOptions* options);

Status GrowMasters(const std::string& directory, int masters);

// The master's directory is renamed, not deleted, and only after the remaining majority has agreed to go on without it.
Status ReplaceMaster(const std::string& directory, const std::string& name);

}  // namespace tusk::cluster
