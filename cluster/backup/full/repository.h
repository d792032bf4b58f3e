// The backups in one place (docs/developing/formats/backup.md). A backup shares packs with those that it builds on. Everything
// but the packs is stored twice, so that damage to one object costs no more than the files whose bytes it has.
//
// Backups and expiry run at the same time without a lock. A backup writes its index, then checks that its bases have not expired,
// and then writes its manifest. Expiry marks a backup, then reads the indexes of all unmarked ones, and then deletes what none of
// them names. So either the backup sees the mark, or the expiry sees the index.
// Likewise, a new backup writes a claim into its directory and then lists that, so at most one finds itself alone with an id.
//
// Errors: kCorruption for a damaged backup. Thread: one; calls block.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "cluster/backup/full/index.h"
#include "cluster/backup/full/objects.h"
#include "cluster/backup/full/origin.h"
#include "cluster/backup/manifest.h"

namespace tusk::cluster::backup {

// The objects of a backup besides its packs and segments.
inline constexpr char kBegunObject[] = "begun", kIndexObject[] = "index", kSummaryObject[] = "summary",
                      kCoordinatorObject[] = "coordinator", kSchedulerObject[] = "scheduler", kPartialObject[] = "partial",
                      kManifestObject[] = "manifest", kCheckedObject[] = "checked", kExpiredObject[] = "expired";
// The objects of a pack: its bytes, what they are while its backup is unfinished, and the mark of its damage.
inline constexpr char kPackSuffix[] = ".pack", kContentsSuffix[] = ".contents", kDamagedSuffix[] = ".damaged";

// Returns such a text as 20261231-185800-123, in UTC.
std::string IdText(BackupId id);
std::optional<BackupId> ParseId(const std::string& text);
std::string ObjectName(BackupId id, std::string_view object);
std::string ObjectName(PackId pack, std::string_view suffix = kPackSuffix);

struct Backup {
  // kPartial: it lacks files that could not be read. kDamaged: it has no readable manifest.
  enum class State { kUnfinished, kComplete, kPartial, kDamaged, kExpired };
  // What the last reading of all its bytes has found.
  enum class Check { kNone, kIntact, kDamaged };
  BackupId id = 0;
  State state = State::kUnfinished;
  Origin origin{};
  Check check = Check::kNone;
  Manifest manifest{};

  bool is_restorable() const { return state == State::kComplete || state == State::kPartial; }
  // Those of release 0.2.0 are not.
  bool is_sealed() const { return manifest.Has(kBegunObject); }
};

// The sizes of objects, by their whole names.
using ObjectSizes = std::map<std::string, uint64_t>;

class Repository {
 public:
  explicit Repository(Objects& objects, Key key = {}) : objects_(objects), key_(std::move(key)) {}
  Objects& objects() const { return objects_; }
  const Key& key() const { return key_; }

  // The oldest comes first.
  Result<std::vector<Backup>> List();
  Result<Backup> Find(BackupId id);
  // Returns the restorable backup with this id, or for an empty text the newest finished one.
  Result<Backup> Choose(const std::string& id);
  // Says what to do if the backup has another key than this object, or if only one of them has a key.
  Status CheckKey(const Backup& backup) const;

  Result<std::string> ReadSummary(const Backup& backup);
  // Reads the znodes or the flows.
  Result<std::string> ReadPart(const Backup& backup, const std::string& object);
  // The backup may be unfinished. kNotFound: it has no index yet.
  Result<Index> ReadIndex(const Backup& backup);
  Result<Segment> ReadSegment(BackupId id, const Index& index, uint64_t number);
  // Returns the names of the objects besides the packs that are damaged, although their other copy may be intact.
  Result<std::vector<std::string>> FindDamagedObjects(const Backup& backup, const Index& index);
  // An expiry does not wait for readers. Returns kAborted in place of a kCorruption if the backup, which was finished, has expired.
  Status UnlessExpired(BackupId id, Status status);

  // Lists the directories that have these packs.
  Result<ObjectSizes> ListPacks(std::span<const PackUse> packs);
  // Records what a reading of the backup has found. `packs` are the damaged ones, and no later backup builds on them.
  Status MarkDamaged(BackupId id, const std::set<PackId>& packs);
  Status MarkIntact(const Backup& backup, const Index& index);

  // Makes the directory of a new backup, and returns its id: `id`, or a later one if another backup has taken or passed that.
  // A line of 0 stands for a new one.
  Result<BackupId> Begin(BackupId id, Origin origin);
  Status PutSegment(BackupId id, uint64_t number, const Segment& segment);
  struct Rest {
    std::string summary{};
    bool is_partial = false;
    // The znodes and the flows, by their names.
    std::map<std::string, std::string> parts{};
  };
  // Completes a backup whose packs and segments are written. It has taken extents from `bases`.
  Status Commit(BackupId id, std::span<const BackupId> bases, const Index& index, const Rest& rest);

 private:
  // Returns kCorruption if the bytes are not right.
  using Reader = std::function<Status(std::string_view bytes)>;
  Status PutTwice(const std::string& name, std::string_view bytes);
  Status ReadOne(const std::string& name, uint64_t max_bytes, const Reader& read);
  // kNotFound: both are missing.
  Status ReadEither(const std::string& name, uint64_t max_bytes, const Reader& read);
  Result<std::string> ReadListed(const Backup& backup, const std::string& object);
  Result<Origin> ReadOrigin(BackupId id, bool is_sealed);
  Result<bool> Claim(BackupId id);
  Status CheckNotExpired(BackupId id);

  Objects& objects_;
  const Key key_;
};

// Whether the pack is there up to `end`, and has no mark of damage.
bool IsPackUsable(const ObjectSizes& objects, PackId pack, uint64_t end);

}  // namespace tusk::cluster::backup
