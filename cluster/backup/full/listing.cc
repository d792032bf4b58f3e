#include "cluster/backup/full/listing.h"

#include "common/base/try.h"

namespace tusk::cluster::backup {
namespace {

const char* StateWord(const Backup& backup, bool has_summary) {
  if (backup.state == Backup::State::kUnfinished) return "unfinished";
  if (!has_summary || backup.check == Backup::Check::kDamaged) return "damaged";
  return backup.state == Backup::State::kPartial ? "partial" : "complete";
}

}  // namespace

Result<std::vector<ListedBackup>> ListRepository(Repository& repository, const std::string& name) {
  TUSK_ASSIGN(const std::vector<Backup> backups, repository.List());
  if (backups.empty()) return NotFound(name + " has no backups");
  std::vector<ListedBackup> listed;
  for (const Backup& backup : backups) {
    if (backup.state == Backup::State::kExpired) continue;
    const Result<std::string> summary = backup.is_restorable() ? repository.ReadSummary(backup) : Corruption("");
    if (summary.status().code() != Code::kCorruption) TUSK_TRY(summary.status());
    listed.push_back({backup.id, StateWord(backup, summary.ok()), summary.ok() ? *summary : "", backup.origin.cluster_id,
                      backup.origin.line, backup.check == Backup::Check::kIntact, !backup.origin.key.empty()});
  }
  return listed;
}

}  // namespace tusk::cluster::backup
