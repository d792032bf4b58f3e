#include "cluster/backup/full/expiry.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "common/base/try.h"
#include "common/base/units.h"

namespace tusk::cluster::backup {
namespace {

// It does not read the packs.
Result<bool> IsSound(Repository& repository, const Backup& backup) {
  if (!backup.is_restorable() || backup.check == Backup::Check::kDamaged) return false;
  const Result<Index> index = repository.ReadIndex(backup);
  if (index.status().code() == Code::kCorruption) return false;
  TUSK_TRY(index.status());
  TUSK_ASSIGN(const ObjectSizes packs, repository.ListPacks(index->packs));
  return std::ranges::all_of(index->packs, [&](const PackUse& use) { return IsPackUsable(packs, use.pack, use.end); });
}

Result<ExpiryChoice> ChooseByName(Repository& repository, const std::vector<Backup>& backups, const BackupsFlags& flags) {
  const auto chosen = std::ranges::find(backups, ParseId(flags.backup).value_or(-1), &Backup::id);
  if (chosen == backups.end()) return NotFound("the repository has no backup " + flags.backup + "; see `tusk backups list`");
  const ExpiryChoice choice{{chosen->id}};
  if (flags.is_forced || chosen->state != Backup::State::kComplete) return choice;
  TUSK_ASSIGN(const bool is_sound, IsSound(repository, *chosen));
  if (!is_sound) return choice;
  for (const Backup& other : backups) {
    if (other.id == chosen->id || other.origin.line != chosen->origin.line || other.state != Backup::State::kComplete) continue;
    if (chosen->check == Backup::Check::kIntact && other.check != Backup::Check::kIntact) continue;
    TUSK_ASSIGN(const bool is_replacement, IsSound(repository, other));
    if (is_replacement) return choice;
  }
  return FailedPrecondition(
      "the backup " + flags.backup +
      " is the last one of its cluster that is known to be intact; take and verify another one, or add --force");
}

// A damaged index has no more entries.
Status ForEachReadableEntry(Repository& repository, const Backup& backup, const std::function<void(const Entry&)>& visit) {
  const Result<Index> index = repository.ReadIndex(backup);
  if (index.status().code() == Code::kCorruption) return OkStatus();
  TUSK_TRY(index.status());
  for (uint64_t number = 0; number < index->segments; ++number) {
    const Result<Segment> segment = repository.ReadSegment(backup.id, *index, number);
    if (segment.status().code() == Code::kCorruption) continue;
    TUSK_TRY(segment.status());
    std::ranges::for_each(*segment, visit);
  }
  return OkStatus();
}

// For each file that the newest backup of a line names as lost, the newest sound backup that has it stays, and damaged ones after it.
Status SpareLastCopies(Repository& repository, const std::vector<Backup>& backups, const std::set<BackupId>& sound,
                       ExpiryChoice* choice) {
  std::map<uint64_t, std::set<std::string>> wanted_of_line;
  for (auto backup = backups.rbegin(); backup != backups.rend(); ++backup) {
    if (!backup->is_restorable()) continue;
    const bool is_newest = !wanted_of_line.contains(backup->origin.line);
    std::set<std::string>& wanted = wanted_of_line[backup->origin.line];
    if (is_newest ? backup->state != Backup::State::kPartial : wanted.empty()) continue;
    std::string found;
    TUSK_TRY(ForEachReadableEntry(repository, *backup, [&](const Entry& entry) {
      if (is_newest && entry.is_lost) wanted.insert(entry.path);
      if (entry.is_lost || !wanted.contains(entry.path)) return;
      found = entry.path;
      if (sound.contains(backup->id)) wanted.erase(entry.path);
    }));
    if (found.empty() || std::erase(choice->expired, backup->id) == 0) continue;
    choice->spared[backup->id] = "for its copy of " + found + ", which the newest backup has lost";
  }
  return OkStatus();
}

Result<std::set<std::string>> NeededPacks(Repository& repository, const std::set<BackupId>& expired) {
  TUSK_ASSIGN(const std::vector<Backup> backups, repository.List());
  std::set<PackId> packs;
  for (const Backup& backup : backups) {
    if (expired.contains(backup.id)) continue;
    // A backup that is based on this one may have been missed.
    if (backup.state == Backup::State::kExpired) return Aborted("another `tusk backups expire` is running; try again afterwards");
    const Result<Index> index = repository.ReadIndex(backup);
    if (index.status().code() == Code::kNotFound) continue;
    TUSK_TRY(index.status().WithContext("cannot tell which data the backup " + IdText(backup.id) +
                                        " needs (if it is lost, expire it with --backup)"));
    for (const PackUse& use : index->packs) packs.insert(use.pack);
  }
  std::set<std::string> names;
  for (const PackId pack : packs) names.insert({ObjectName(pack), ObjectName(pack, kDamagedSuffix)});
  return names;
}

Result<uint64_t> DeleteUnneeded(Objects& objects, BackupId id, const std::set<std::string>& needed) {
  TUSK_ASSIGN(auto sizes, objects.List(IdText(id)));
  // The mark goes last, with the directory.
  sizes.erase(kExpiredObject);
  uint64_t deleted = 0;
  for (const auto& [name, size] : sizes) {
    if (needed.contains(ObjectName(id, name))) continue;
    TUSK_TRY(objects.Delete(ObjectName(id, name)));
    deleted += size;
  }
  const auto first_needed = needed.lower_bound(IdText(id));
  if (first_needed == needed.end() || !first_needed->starts_with(IdText(id))) TUSK_TRY(objects.Delete(IdText(id)));
  return deleted;
}

}  // namespace

Result<ExpiryChoice> BackupsToExpire(Repository& repository, const BackupsFlags& flags, int64_t now_ms) {
  TUSK_ASSIGN(const std::vector<Backup> backups, repository.List());
  if (backups.empty()) return NotFound(flags.repository + " has no backups");
  // No backup must be marked by a run that cannot go on.
  for (const Backup& backup : backups) {
    if (backup.is_restorable()) TUSK_TRY(repository.CheckKey(backup));
  }
  if (!flags.backup.empty()) return ChooseByName(repository, backups, flags);
  std::set<BackupId> sound;
  for (const Backup& backup : backups) {
    TUSK_ASSIGN(const bool is_sound, IsSound(repository, backup));
    if (is_sound) sound.insert(backup.id);
  }
  if (sound.empty())
    return FailedPrecondition("no backup in " + flags.repository + " is finished and undamaged, so none expires; take a new one");
  Retention retention{.keep = flags.keep, .now_ms = now_ms};
  if (!flags.older_than.empty()) {
    TUSK_ASSIGN(const std::chrono::milliseconds age, ParseDuration(flags.older_than));
    retention.age_ms = age.count();
  }
  ExpiryChoice choice = ChooseExpired(backups, sound, retention);
  TUSK_TRY(SpareLastCopies(repository, backups, sound, &choice));
  return choice;
}

Result<uint64_t> Expire(Repository& repository, const std::vector<BackupId>& ids) {
  for (const BackupId id : ids) TUSK_TRY(repository.objects().Put(ObjectName(id, kExpiredObject), "expired\n"));
  TUSK_ASSIGN(const std::vector<Backup> backups, repository.List());
  std::set<BackupId> expired;
  for (const Backup& backup : backups) {
    if (backup.state == Backup::State::kExpired) expired.insert(backup.id);
  }
  TUSK_ASSIGN(const std::set<std::string> needed, NeededPacks(repository, expired));
  uint64_t deleted = 0;
  for (const BackupId id : expired) {
    TUSK_ASSIGN(const uint64_t bytes, DeleteUnneeded(repository.objects(), id, needed));
    deleted += bytes;
  }
  return deleted;
}

}  // namespace tusk::cluster::backup
