// `tusk backups restore` with --path or --table. If a table or a schema gets another name, the gateway has to rewrite what it
// refers to. Its files then go to a place that has no SQL name, and this process becomes the gateway's client.
//
// Thread: main.
#pragma once

#include "cluster/backup/full/restore_files.h"

namespace tusk::cluster::backup {

Result<RestoredFiles> RestorePart(const Context& context, const Backup& backup);

}  // namespace tusk::cluster::backup
