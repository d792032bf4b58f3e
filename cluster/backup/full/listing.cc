#include "cluster/backup/full/listing.h"

#include "common/base/try.h"

namespace tusk::cluster::backup {

Result<std::vector<ListedBackup>> ListRepository(Repository& repository, const std::string& name) {
  TUSK_ASSIGN(const std::vector<Backup> backups, repository.List());
  if (backups.empty()) return NotFound(name + " has no backups");
  std::vector<ListedBackup> listed;
  for (const Backup& backup : backups) {
    if (backup.state == Backup::State::kExpired) continue;
    const Result<std::string> summary =
        backup.state == Backup::State::kComplete ? repository.Read(backup, kSummaryObject) : Corruption("");
    if (summary.status().code() != Code::kCorruption) TUSK_TRY(summary.status());
    const char* const state = backup.state == Backup::State::kUnfinished ? "unfinished" : summary.ok() ? "complete" : "damaged";
    listed.push_back({backup.id, state, summary.ok() ? *summary : ""});
  }
  return listed;
}

}  // namespace tusk::cluster::backup
