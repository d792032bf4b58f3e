// The answer of the console's /api/backups.
//
// Thread: any; blocks.
#pragma once

#include <string>

#include "common/config/config.h"

namespace tusk::cluster {

// Each of the "repositories" has a "name", and either "backups" as in `tusk backups list --json`, or an "error".
std::string BackupsForConsole(const config::Config& config);

}  // namespace tusk::cluster
