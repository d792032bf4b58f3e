#include "cluster/backup/full/repository.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::cluster::backup {
namespace {

constexpr int kMaxClaims = 20;
constexpr char kCopySuffix[] = ".copy";
constexpr std::string_view kIntactText = "intact\n", kDamagedText = "damaged\n";
constexpr uint64_t kMaxSealedObjectBytes = uint64_t{16} << 30;
// They have the header and the cluster's id.
constexpr uint64_t kIndexBeginBytes = 64;

ManifestFile Listed(const std::string& name, std::string_view bytes) {
  return {name, bytes.size(), storage::Crc32c(std::as_bytes(std::span(bytes)))};
}

std::string SegmentName(BackupId id, uint64_t number) { return ObjectName(id, std::to_string(number) + ".index"); }

Status ExpiredInUse(BackupId id) {
  return Aborted("the backup " + IdText(id) + " was expired while it was in use; take or choose another one");
}

Status DamagedObject(const std::string& name) { return Corruption("the backup is damaged: " + name + " has been changed"); }

Status MissingAsDamaged(const std::string& name, const Status& status) {
  return status.code() == Code::kNotFound ? Corruption("the backup is damaged: " + name + " is missing") : status;
}

}  // namespace

Status Repository::PutTwice(const std::string& name, std::string_view bytes) {
  TUSK_TRY(objects_.Put(name, bytes));
  return objects_.Put(name + kCopySuffix, bytes);
}

Status Repository::ReadOne(const std::string& name, uint64_t max_bytes, const Reader& read) {
  TUSK_ASSIGN(const std::string bytes, objects_.Get(name, max_bytes));
  return read(bytes);
}

Status Repository::ReadEither(const std::string& name, uint64_t max_bytes, const Reader& read) {
  Status first = ReadOne(name, max_bytes, read);
  if (!IsLossOfObject(first)) return first;
  Status second = ReadOne(name + kCopySuffix, max_bytes, read);
  return second.code() == Code::kNotFound ? first : second;
}

Result<Origin> Repository::ReadOrigin(BackupId id, bool is_sealed) {
  Origin origin;
  if (!is_sealed) {
    const Result<std::string> begin = objects_.Get(ObjectName(id, kIndexObject), kIndexBeginBytes);
    if (!IsLossOfObject(begin.status())) TUSK_TRY(begin.status());
    origin.cluster_id = begin.ok() ? ClusterOfFirstIndexFormat(*begin) : 0;
    origin.line = origin.cluster_id;
    if (origin.cluster_id != 0) return origin;
  }
  const std::string name = ObjectName(id, kBegunObject);
  const Status read = ReadEither(name, kMaxManifestBytes, [&](std::string_view text) {
    origin = ParseOrigin(text).value_or(Origin());
    return origin.line != 0 ? OkStatus() : DamagedObject(name);
  });
  if (!IsLossOfObject(read)) TUSK_TRY(read);
  return origin;
}

Result<Backup> Repository::Find(BackupId id) {
  const Status expired = objects_.Get(ObjectName(id, kExpiredObject), 1).status();
  if (expired.ok()) return Backup{id, Backup::State::kExpired};
  if (expired.code() != Code::kNotFound) return expired;
  Backup backup{id};
  const std::string name = ObjectName(id, kManifestObject);
  const Status read = ReadEither(name, kMaxManifestBytes, [&](std::string_view text) -> Status {
    TUSK_ASSIGN(Manifest manifest, ParseManifest(text, name));
    if (manifest.created_ms != id) return DamagedObject(name);
    backup.manifest = std::move(manifest);
    return OkStatus();
  });
  if (read.code() != Code::kNotFound && read.code() != Code::kCorruption) TUSK_TRY(read);
  if (read.code() == Code::kCorruption) backup.state = Backup::State::kDamaged;
  if (read.ok()) backup.state = backup.manifest.Has(kPartialObject) ? Backup::State::kPartial : Backup::State::kComplete;
  TUSK_ASSIGN(backup.origin, ReadOrigin(id, backup.is_sealed()));
  if (!read.ok()) return backup;
  const Result<std::string> checked = objects_.Get(ObjectName(id, kCheckedObject), kMaxManifestBytes);
  if (checked.status().code() == Code::kNotFound) return backup;
  TUSK_TRY(checked.status());
  backup.check = *checked == kIntactText ? Backup::Check::kIntact : Backup::Check::kDamaged;
  return backup;
}

Result<std::vector<Backup>> Repository::List() {
  TUSK_ASSIGN(const auto directories, objects_.List(""));
  std::vector<Backup> backups;
  for (const auto& [name, size] : directories) {
    const std::optional<BackupId> id = ParseId(name);
    if (!id) continue;
    TUSK_ASSIGN(backups.emplace_back(), Find(*id));
  }
  return backups;
}

Result<Backup> Repository::Choose(const std::string& id) {
  TUSK_ASSIGN(std::vector<Backup> backups, List());
  std::erase_if(backups, [&id](const Backup& backup) {
    return backup.state == Backup::State::kExpired ||
           (id.empty() ? backup.state == Backup::State::kUnfinished : IdText(backup.id) != id);
  });
  if (backups.empty())
    return NotFound("the repository has no " + (id.empty() ? "complete backup" : "backup " + id) + "; see `tusk backups list`");
  const Backup& chosen = backups.back();
  if (chosen.is_restorable()) return chosen;
  return Corruption("the backup " + IdText(chosen.id) +
                    (chosen.state == Backup::State::kDamaged ? " has a damaged manifest" : " is unfinished") +
                    "; choose another one with --backup");
}

Status Repository::CheckKey(const Backup& backup) const {
  // Without its origin, only the seals can tell.
  if (backup.origin.line == 0 || backup.origin.key == key_.Fingerprint()) return OkStatus();
  const std::string which = "the backup " + IdText(backup.id);
  if (key_.secret.empty()) return FailedPrecondition(which + " is encrypted; name its key with --key-file or backup.key_file");
  if (!backup.origin.key.empty())
    return Status(Code::kPermissionDenied, which + " is encrypted with another key; name that one with --key-file");
  return FailedPrecondition(
      which + " is not encrypted; use its repository without --key-file and backup.key_file, and a new one with them");
}

Result<std::string> Repository::ReadListed(const Backup& backup, const std::string& object) {
  const auto listed = std::ranges::find(backup.manifest.files, object, &ManifestFile::name);
  if (listed == backup.manifest.files.end()) return NotFound("the backup " + IdText(backup.id) + " has no part " + object);
  const std::string name = ObjectName(backup.id, object);
  std::string found;
  const Status read = ReadEither(name, listed->bytes + 1, [&](std::string_view bytes) {
    found = bytes;
    return Listed(object, bytes) == *listed ? OkStatus() : DamagedObject(name);
  });
  TUSK_TRY(UnlessExpired(backup.id, MissingAsDamaged(name, read)));
  return found;
}

Result<std::string> Repository::ReadSummary(const Backup& backup) { return ReadListed(backup, kSummaryObject); }

Result<std::string> Repository::ReadPart(const Backup& backup, const std::string& object) {
  TUSK_TRY(CheckKey(backup));
  TUSK_ASSIGN(std::string stored, ReadListed(backup, object));
  if (!backup.is_sealed() && key_.secret.empty()) return stored;
  Unsealer unsealer;
  const auto bytes = unsealer.Open(key_, ObjectName(backup.id, object), stored, kMaxSealedObjectBytes);
  if (!bytes) return DamagedObject(ObjectName(backup.id, object));
  return std::string(*bytes);
}

Result<Index> Repository::ReadIndex(const Backup& backup) {
  const std::string name = ObjectName(backup.id, kIndexObject);
  Index index;
  const Status read = ReadEither(name, UINT64_MAX, [&](std::string_view bytes) -> Status {
    TUSK_TRY(CheckKey(backup));
    Result<Index> decoded = DecodeIndex(bytes, key_, name);
    TUSK_TRY(decoded.status().WithContext("the backup " + IdText(backup.id) +
                                          (decoded.status().code() == Code::kCorruption ? " is damaged" : "")));
    index = *std::move(decoded);
    return OkStatus();
  });
  TUSK_TRY(backup.state == Backup::State::kUnfinished ? read : UnlessExpired(backup.id, MissingAsDamaged(name, read)));
  return index;
}

Result<Segment> Repository::ReadSegment(BackupId id, const Index& index, uint64_t number) {
  if (!index.inner_segment.empty()) return index.inner_segment;
  const std::string name = SegmentName(id, number);
  Segment segment;
  const Status read = ReadEither(name, UINT64_MAX, [&](std::string_view sealed) -> Status {
    Unsealer unsealer;
    const auto bytes = unsealer.Open(key_, name, sealed, kMaxSealedObjectBytes);
    if (!bytes) return DamagedObject(name);
    TUSK_ASSIGN(segment, DecodeSegment(*bytes, number == 0));
    return OkStatus();
  });
  TUSK_TRY(UnlessExpired(id, MissingAsDamaged(name, read)));
  return segment;
}

Result<std::vector<std::string>> Repository::FindDamagedObjects(const Backup& backup, const Index& index) {
  std::vector<std::string> damaged;
  const auto check = [&](const std::string& name, const std::function<bool(std::string_view)>& is_right) -> Status {
    for (const std::string& copy : backup.is_sealed() ? std::vector{name, name + kCopySuffix} : std::vector{name}) {
      const Status read =
          ReadOne(copy, UINT64_MAX, [&](std::string_view bytes) { return is_right(bytes) ? OkStatus() : DamagedObject(copy); });
      if (!IsLossOfObject(read)) TUSK_TRY(read);
      // The copy of the manifest is written after the backup is complete.
      const bool may_be_missing = copy == ObjectName(backup.id, kManifestObject) + kCopySuffix;
      if (!read.ok() && !(may_be_missing && read.code() == Code::kNotFound)) damaged.push_back(copy);
    }
    return OkStatus();
  };
  TUSK_TRY(check(ObjectName(backup.id, kManifestObject),
                 [&](std::string_view text) { return text == ManifestText(backup.manifest); }));
  for (const ManifestFile& file : backup.manifest.files)
    TUSK_TRY(check(ObjectName(backup.id, file.name), [&](std::string_view bytes) { return Listed(file.name, bytes) == file; }));
  for (uint64_t number = 0; number < index.segments && backup.is_sealed(); ++number) {
    const std::string name = SegmentName(backup.id, number);
    TUSK_TRY(check(
        name, [&](std::string_view sealed) { return Unsealer().Open(key_, name, sealed, kMaxSealedObjectBytes).has_value(); }));
  }
  return damaged;
}

Result<ObjectSizes> Repository::ListPacks(std::span<const PackUse> packs) {
  std::set<BackupId> owners;
  for (const PackUse& use : packs) owners.insert(use.pack.backup);
  ObjectSizes sizes;
  for (const BackupId owner : owners) {
    TUSK_ASSIGN(const auto listed, objects_.List(IdText(owner)));
    for (const auto& [name, size] : listed) sizes[ObjectName(owner, name)] = size;
  }
  return sizes;
}

Status Repository::MarkDamaged(BackupId id, const std::set<PackId>& packs) {
  for (const PackId pack : packs) TUSK_TRY(objects_.Put(ObjectName(pack, kDamagedSuffix), IdText(id)));
  return objects_.Put(ObjectName(id, kCheckedObject), kDamagedText);
}

// Another backup may have found damage in bytes of a pack that this one does not use, so only its own marks go.
Status Repository::MarkIntact(const Backup& backup, const Index& index) {
  TUSK_ASSIGN(const ObjectSizes objects, ListPacks(index.packs));
  for (const PackUse& use : index.packs) {
    const std::string mark = ObjectName(use.pack, kDamagedSuffix);
    if (!objects.contains(mark)) continue;
    TUSK_ASSIGN(const std::string finder, objects_.Get(mark, kMaxManifestBytes));
    if (finder == IdText(backup.id)) TUSK_TRY(objects_.Delete(mark));
  }
  return backup.check == Backup::Check::kIntact ? OkStatus() : objects_.Put(ObjectName(backup.id, kCheckedObject), kIntactText);
}

Status Repository::CheckNotExpired(BackupId id) {
  const Status expired = objects_.Get(ObjectName(id, kExpiredObject), 1).status();
  if (expired.code() != Code::kNotFound) return expired.ok() ? ExpiredInUse(id) : expired;
  // At its end, an expiry deletes the mark too.
  const Status begun = ReadEither(ObjectName(id, kBegunObject), 1, [](std::string_view) { return OkStatus(); });
  return begun.code() == Code::kNotFound ? ExpiredInUse(id) : begun;
}

Status Repository::UnlessExpired(BackupId id, Status status) {
  if (status.code() != Code::kCorruption) return status;
  TUSK_ASSIGN(const Backup backup, Find(id));
  return backup.state == Backup::State::kExpired || backup.state == Backup::State::kUnfinished ? ExpiredInUse(id) : status;
}

Result<bool> Repository::Claim(BackupId id) {
  const std::string claim = "claim-" + std::to_string(SecureRandom64());
  TUSK_TRY(objects_.Put(ObjectName(id, claim), ""));
  TUSK_ASSIGN(const ObjectSizes present, objects_.List(IdText(id)));
  TUSK_ASSIGN(const std::vector<Backup> backups, List());
  // Once a later backup is complete, one with this id may have come and gone.
  const bool is_passed = std::ranges::any_of(
      backups, [id](const Backup& other) { return other.id > id && other.state != Backup::State::kUnfinished; });
  if (present.size() == 1 && present.contains(claim) && !is_passed) return true;
  TUSK_TRY(objects_.Delete(ObjectName(id, claim)));
  return false;
}

Result<BackupId> Repository::Begin(BackupId id, Origin origin) {
  for (int attempt = 0; attempt < kMaxClaims; ++attempt) {
    TUSK_ASSIGN(const bool is_claimed, Claim(id));
    if (is_claimed) {
      origin.key = key_.Fingerprint();
      if (origin.line == 0) origin.line = static_cast<uint64_t>(id);
      TUSK_TRY(PutTwice(ObjectName(id, kBegunObject), OriginText(origin)));
      return id;
    }
    TUSK_ASSIGN(const std::vector<Backup> backups, List());
    // Two that have both given way must not meet again.
    id = std::max(id, backups.empty() ? id : backups.back().id) + 1 + static_cast<BackupId>(SecureRandom64() % 16);
  }
  return Aborted("cannot begin a backup: others have taken its id " + std::to_string(kMaxClaims) + " times; run one at a time");
}

Status Repository::PutSegment(BackupId id, uint64_t number, const Segment& segment) {
  std::string sealed;
  AppendSealed(key_, SegmentName(id, number), EncodeSegment(segment), &sealed);
  return PutTwice(SegmentName(id, number), sealed);
}

Status Repository::Commit(BackupId id, std::span<const BackupId> bases, const Index& index, const Rest& rest) {
  std::map<std::string, std::string> objects{{kIndexObject, EncodeIndex(index, key_, ObjectName(id, kIndexObject))},
                                             {kSummaryObject, rest.summary}};
  if (rest.is_partial) objects[kPartialObject] = "partial\n";
  for (const auto& [name, bytes] : rest.parts) AppendSealed(key_, ObjectName(id, name), bytes, &objects[name]);
  TUSK_ASSIGN(const Origin origin, ReadOrigin(id, true));
  Manifest manifest{id, {Listed(kBegunObject, OriginText(origin))}};
  for (const auto& [name, bytes] : objects) {
    TUSK_TRY(PutTwice(ObjectName(id, name), bytes));
    manifest.files.push_back(Listed(name, bytes));
  }
  for (const BackupId base : bases) TUSK_TRY(CheckNotExpired(base));
  TUSK_ASSIGN(const ObjectSizes packs, ListPacks(index.packs));
  TUSK_TRY(CheckNotExpired(id));
  if (origin.line == 0) return DamagedObject(ObjectName(id, kBegunObject));
  for (const PackUse& use : index.packs) {
    if (!IsPackUsable(packs, use.pack, use.end))
      return Corruption(ObjectName(use.pack) + " has been lost or damaged during the backup; take it again");
  }
  TUSK_TRY(PutTwice(ObjectName(id, kManifestObject), ManifestText(manifest)));
  return CheckNotExpired(id);
}

}  // namespace tusk::cluster::backup
