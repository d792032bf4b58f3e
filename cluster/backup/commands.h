// `tusk backup` and `tusk restore`: the metadata of the NameNode, the JobTracker and the coordinators (docs/cluster/metadata-backup.md).
//
// Durability: the manifest is written last, so a backup without one is incomplete.
// Thread:     main. Both return the exit code.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::cluster {

int RunBackup(const std::vector<std::string>& arguments, const config::Config& config);
int RunRestore(const std::vector<std::string>& arguments, const config::Config& config);

}  // namespace tusk::cluster
