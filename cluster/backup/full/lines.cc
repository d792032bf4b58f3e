#include "cluster/backup/full/lines.h"

#include <algorithm>

#include "common/base/time_text.h"

namespace tusk::cluster::backup {
namespace {

// These texts sort like their times.
std::string MarkTimeText(int64_t ms) { return TimeText(ms, "%F %T\n", true); }

template <class Predicate>
const Backup* NewestRestorable(std::span<const Backup> backups, const Predicate& is_wanted) {
  const auto found =
      std::find_if(backups.rbegin(), backups.rend(), [&](const Backup& one) { return one.is_restorable() && is_wanted(one); });
  return found == backups.rend() ? nullptr : &*found;
}

const Backup& NewestOfLine(std::span<const Backup> backups, const Backup& member) {
  return *NewestRestorable(backups, [&](const Backup& one) { return one.origin.line == member.origin.line; });
}

bool IsOvertaken(std::span<const Backup> backups, const Backup& unfinished) {
  const Origin& origin = unfinished.origin;
  return NewestRestorable(backups, [&](const Backup& one) {
           return one.id > unfinished.id &&
                  (origin.line == 0 || one.origin.line == origin.line || one.origin.cluster_id == origin.cluster_id);
         }) != nullptr;
}

// What a line has after the backup that is looked at.
struct NewerBackups {
  std::optional<BackupId> newest{};
  size_t sound = 0, complete = 0;
  bool has_verified = false;
  std::set<std::string_view> parts{};
};

}  // namespace

std::string RestoreMarkText(BackupId backup, int64_t restored_ms) { return MarkTimeText(backup) + MarkTimeText(restored_ms); }

const Backup* FindRestoredBackup(std::span<const Backup> backups, const std::string& restore_mark) {
  return NewestRestorable(backups, [&](const Backup& one) { return restore_mark.starts_with(MarkTimeText(one.id)); });
}

std::optional<uint64_t> ChooseLine(std::span<const Backup> backups, const Newcomer& cluster) {
  if (NewestRestorable(backups, [](const Backup&) { return true; }) == nullptr) return 0;
  if (const Backup* own =
          NewestRestorable(backups, [&](const Backup& one) { return one.origin.cluster_id == cluster.cluster_id; })) {
    // Otherwise a restored copy has taken this cluster's place.
    return &NewestOfLine(backups, *own) == own ? std::optional(own->origin.line) : std::nullopt;
  }
  const Backup* const restored = FindRestoredBackup(backups, cluster.restore_mark);
  if (restored == nullptr) return std::nullopt;
  // If the line has gone on since the restore, this cluster is a copy of one that still runs.
  const std::string restore_time = cluster.restore_mark.substr(MarkTimeText(restored->id).size());
  if (MarkTimeText(NewestOfLine(backups, *restored).id) > restore_time) return std::nullopt;
  return restored->origin.line;
}

ExpiryChoice ChooseExpired(std::span<const Backup> backups, const std::set<BackupId>& sound, const Retention& retention) {
  ExpiryChoice choice;
  std::map<uint64_t, NewerBackups> lines;
  for (auto backup = backups.rbegin(); backup != backups.rend(); ++backup) {
    if (backup->state == Backup::State::kExpired) continue;
    if (backup->state == Backup::State::kUnfinished) {
      if (IsOvertaken(backups, *backup)) choice.expired.push_back(backup->id);
      continue;
    }
    NewerBackups& newer = lines[backup->origin.line];
    if (!newer.newest) newer.newest = backup->id;
    const bool is_sound = sound.contains(backup->id);
    const bool is_whole = is_sound && backup->state == Backup::State::kComplete;
    const bool is_verified = is_whole && backup->check == Backup::Check::kIntact;
    // This machine's clock may be ahead, and there may be no cluster to ask, so ages count back from the newest backup.
    const bool is_young = retention.age_ms && backup->id >= std::min(retention.now_ms, *newer.newest) - *retention.age_ms;
    // Even if it is damaged, it may have the last copy of a file that all later backups lack.
    const bool is_irreplaceable = backup->state == Backup::State::kComplete && newer.complete == 0;
    const bool is_kept =
        is_young || is_irreplaceable || newer.sound < retention.keep || (is_whole && newer.complete < retention.keep);
    std::string reason = is_verified && !newer.has_verified ? "until a newer backup is verified" : "";
    for (const char* const part : {kCoordinatorObject, kSchedulerObject}) {
      if (!is_sound || !backup->manifest.Has(part)) continue;
      const bool is_newest = newer.parts.insert(part).second;
      if (is_newest) reason = std::string("until a newer backup has the part ") + part;
    }
    if (!is_kept && reason.empty()) choice.expired.push_back(backup->id);
    if (!is_kept && !reason.empty()) choice.spared[backup->id] = reason;
    newer.sound += is_sound ? 1 : 0;
    newer.complete += is_whole ? 1 : 0;
    newer.has_verified = newer.has_verified || is_verified;
  }
  std::ranges::reverse(choice.expired);
  return choice;
}

}  // namespace tusk::cluster::backup
