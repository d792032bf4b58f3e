// The backups in one place (docs/developing/formats/backup.md). A backup shares packs with the one that it is based on.
//
// Backups and expiry run at the same time without a lock. A backup writes its index, then checks that its base has not expired,
// and then writes its manifest. Expiry marks a backup, then reads the indexes of all unmarked ones, and then deletes what none of
// them names. So either the backup sees the mark, or the expiry sees the index.
// Likewise, a new backup writes a claim into its directory and then lists that, so at most one finds itself alone with an id.
//
// Errors: kCorruption for a damaged backup. Thread: any; calls block.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cluster/backup/full/index.h"
#include "cluster/backup/full/objects.h"
#include "cluster/backup/manifest.h"

namespace tusk::cluster::backup {

// The objects of a backup besides its packs.
inline constexpr char kBegunObject[] = "begun", kIndexObject[] = "index", kSummaryObject[] = "summary",
                      kCoordinatorObject[] = "coordinator", kSchedulerObject[] = "scheduler", kManifestObject[] = "manifest",
                      kExpiredObject[] = "expired";

// Returns such a text as 20261231-185800-123, in UTC.
std::string IdText(BackupId id);
std::optional<BackupId> ParseId(const std::string& text);
std::string ObjectName(BackupId id, std::string_view object);
std::string ObjectName(PackId pack);

struct Backup {
  enum class State { kUnfinished, kComplete, kDamaged, kExpired };
  BackupId id = 0;
  State state = State::kUnfinished;
  Manifest manifest{};
};

// The sizes of objects, by their whole names.
using ObjectSizes = std::map<std::string, uint64_t>;

class Repository {
 public:
  explicit Repository(Objects& objects) : objects_(objects) {}
  Objects& objects() const { return objects_; }

  // The oldest comes first.
  Result<std::vector<Backup>> List();
  Result<Backup> Find(BackupId id);
  // Returns the complete backup with this id, or for an empty text the newest finished one.
  Result<Backup> Choose(const std::string& id);

  Result<std::string> Read(const Backup& backup, const std::string& object);
  Result<Index> ReadIndex(const Backup& backup);
  // Lists the directories in which the entries have packs.
  Result<ObjectSizes> ListPacks(std::span<const Entry> entries);
  // Fails if a pack is missing or too short. It does not read them.
  Status CheckPacks(std::span<const Entry> entries);
  // An expiry does not wait for readers. Returns kAborted in place of a kCorruption if the backup, which was complete, has expired.
  Status UnlessExpired(BackupId id, Status status);

  // Makes the directory of a new backup, and returns its id: `id`, or a later one if another backup has taken or passed that.
  Result<BackupId> Begin(BackupId id, const std::string& cluster_uri);
  // Completes a backup whose packs are written. `others` are further objects, by name.
  Status Commit(BackupId id, std::optional<BackupId> base, const Index& index, std::map<std::string, std::string> others);

 private:
  Result<bool> Claim(BackupId id);
  Status CheckNotExpired(BackupId id);

  Objects& objects_;
};

bool HasExtent(const ObjectSizes& packs, const Extent& extent);

}  // namespace tusk::cluster::backup
