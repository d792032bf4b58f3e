// `tusk backups create`: takes a cut, copies what the newest backup lacks, and commits.
//
// Recovery: a killed run leaves an unfinished backup, which expires, and a snapshot, which the next complete backup deletes.
// Thread:   main.
#pragma once

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

Status CreateBackup(const Context& context);

}  // namespace tusk::cluster::backup
