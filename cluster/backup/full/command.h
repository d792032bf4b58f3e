// `tusk backups`. Thread: main.
#pragma once

#include "cluster/backup/backups_flags.h"
#include "common/config/config.h"

namespace tusk::cluster::backup {

// Returns the exit code.
int RunBackups(const BackupsFlags& flags, const config::Config& config);

}  // namespace tusk::cluster::backup
