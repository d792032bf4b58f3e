// `tusk backups restore`. All that can refuse a restore is checked before anything is written.
//
// Thread: main.
#pragma once

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

Status RestoreBackup(const Context& context);

}  // namespace tusk::cluster::backup
