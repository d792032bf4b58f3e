// Deletes backups, and the packs that no other backup names. repository.h says why this is safe beside a running backup.
//
// Recovery: the next run completes an interrupted one. Thread: any; calls block.
#pragma once

#include <vector>

#include "cluster/backup/backups_flags.h"
#include "cluster/backup/full/lines.h"

namespace tusk::cluster::backup {

// Returns the backups that --backup, or --keep and --older-than, choose.
Result<ExpiryChoice> BackupsToExpire(Repository& repository, const BackupsFlags& flags, int64_t now_ms);

// Returns the number of deleted bytes.
Result<uint64_t> Expire(Repository& repository, const std::vector<BackupId>& ids);

}  // namespace tusk::cluster::backup
