#include "cluster/backup/full/reuse.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/field_codec.h"
#include "common/base/try.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint64_t kMaxPackBytesPerNeededByte = 4;
constexpr uint64_t kMaxContentsBytes = 16 << 20;

Status AddFinished(Repository& repository, const Backup& base, StoredExtents* stored) {
  TUSK_ASSIGN(const Index index, repository.ReadIndex(base));
  TUSK_ASSIGN(const ObjectSizes objects, repository.ListPacks(index.packs));
  std::set<PackId> usable, sparse;
  for (const PackUse& use : index.packs) {
    if (!IsPackUsable(objects, use.pack, use.end)) continue;
    usable.insert(use.pack);
    if (use.bytes * kMaxPackBytesPerNeededByte < objects.at(ObjectName(use.pack))) sparse.insert(use.pack);
  }
  for (uint64_t number = 0; number < index.segments; ++number) {
    TUSK_ASSIGN(const Segment segment, repository.ReadSegment(base.id, index, number));
    for (const Entry& entry : segment) {
      for (const StoredBlock& block : entry.blocks) {
        BlockOffset begin{block.block.id, block.block.generation};
        for (const Extent& extent : block.extents) {
          // A block of several extents is large, or is still growing.
          const bool is_wasteful = block.extents.size() == 1 && sparse.contains(extent.pack) && !entry.is_lost;
          if (usable.contains(extent.pack) && !is_wasteful) TUSK_TRY(stored->Add({begin, extent}));
          begin.offset += extent.bytes;
        }
      }
    }
  }
  return OkStatus();
}

// Returns whether it has found any. Contents that cannot be read only mean that their bytes are copied again.
Result<bool> AddUnfinished(Repository& repository, BackupId id, StoredExtents* stored) {
  const PackUse any{{id, 0}};
  TUSK_ASSIGN(const ObjectSizes objects, repository.ListPacks({&any, 1}));
  bool has_found = false;
  Unsealer unsealer;
  for (const auto& [name, size] : objects) {
    if (!name.ends_with(kContentsSuffix)) continue;
    const Result<std::string> sealed = repository.objects().Get(name, kMaxContentsBytes);
    if (IsLossOfObject(sealed.status())) continue;
    TUSK_TRY(sealed.status());
    const auto bytes = unsealer.Open(repository.key(), name, *sealed, kMaxContentsBytes);
    const auto extents = bytes ? DecodeFields<std::vector<StoredExtent>>(*bytes) : std::nullopt;
    for (const StoredExtent& one : extents.value_or(std::vector<StoredExtent>())) {
      if (one.extent.bytes == 0 || !IsPackUsable(objects, one.extent.pack, one.extent.end())) continue;
      TUSK_TRY(stored->Add(one));
      has_found = true;
    }
  }
  return has_found;
}

}  // namespace

std::string EncodePackContents(const Key& key, PackId pack, const std::vector<StoredExtent>& extents) {
  std::string sealed;
  AppendSealed(key, ObjectName(pack, kContentsSuffix), EncodeFields(extents), &sealed);
  return sealed;
}

Result<std::vector<BackupId>> FindStoredExtents(Repository& repository, std::span<const Backup> backups,
                                                const ReuseOptions& options, StoredExtents* stored) {
  const Backup* newest = nullptr;
  std::vector<BackupId> unfinished;
  for (const Backup& backup : backups) {
    if (backup.origin.cluster_id != options.cluster_id || !repository.CheckKey(backup).ok()) continue;
    if (backup.state == Backup::State::kUnfinished) unfinished.push_back(backup.id);
    if (!backup.is_restorable()) continue;
    newest = &backup;
    unfinished.clear();
  }
  std::vector<BackupId> bases;
  if (newest != nullptr && !options.is_full) {
    const Status added = AddFinished(repository, *newest, stored);
    if (added.code() != Code::kCorruption) TUSK_TRY(added);
    if (!added.ok() && options.warn) options.warn(added);
    bases.push_back(newest->id);
  }
  for (const BackupId id : unfinished) {
    TUSK_ASSIGN(const bool has_found, AddUnfinished(repository, id, stored));
    if (has_found) bases.push_back(id);
  }
  return bases;
}

}  // namespace tusk::cluster::backup
