// `tusk backups restore` of a whole cluster, and `resume` after a trial. All that can refuse a restore is checked before anything
// is written.
//
// Thread: main.
#pragma once

#include "cluster/backup/full/restore_files.h"

namespace tusk::cluster::backup {

// Returns the backup of --backup, or else the newest one. It warns if that leaves a doubt of which cluster it is.
Result<Backup> ChooseForRestore(const Context& context);
Result<RestoredFiles> RestoreCluster(const Context& context);
Status ResumeAfterTrial(const config::Config& config, dfs::FileSystem& files);

}  // namespace tusk::cluster::backup
