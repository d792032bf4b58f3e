// Decides whether a cluster may add a backup to a repository, and which backups expire. Each line counts by itself (origin.h).
//
// Thread: pure functions.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "cluster/backup/full/repository.h"

namespace tusk::cluster::backup {

// The two times of dfs::kRestoreMark.
std::string RestoreMarkText(BackupId backup, int64_t restored_ms);
// Returns the newest backup that may be the one of the mark.
const Backup* FindRestoredBackup(std::span<const Backup> backups, const std::string& restore_mark);

struct Newcomer {
  uint64_t cluster_id = 0;
  // It is empty if the cluster was not restored, or only as a trial.
  std::string restore_mark{};
};

// Returns the line that the cluster continues, or 0 for the first one of a repository. Returns nothing for a stranger.
// Backups come oldest first, here and below.
std::optional<uint64_t> ChooseLine(std::span<const Backup> backups, const Newcomer& cluster);

struct Retention {
  size_t keep = 1;
  // Backups stay for this long before the newest one of their line, or before `now_ms` if that is earlier.
  std::optional<int64_t> age_ms{};
  int64_t now_ms = 0;
};

struct ExpiryChoice {
  std::vector<BackupId> expired{};
  // These would have expired but for a reason, which is for the user.
  std::map<BackupId, std::string> spared{};
};

// `sound` are the backups in which no damage is known. Each line keeps all from its `keep` newest sound ones on, its `keep` newest
// complete sound ones, the newest of those that was verified, and the newest sound one with each part. A complete backup expires only after a later one is complete and
// sound. Unfinished backups expire once their cluster has finished one.
ExpiryChoice ChooseExpired(std::span<const Backup> backups, const std::set<BackupId>& sound, const Retention& retention);

}  // namespace tusk::cluster::backup
