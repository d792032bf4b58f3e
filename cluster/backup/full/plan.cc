#include "cluster/backup/full/plan.h"

#include <algorithm>
#include <map>
#include <utility>

namespace tusk::cluster::backup {
namespace {

// This spreads small files over the maps.
constexpr size_t kMaxPiecesPerPack = 2000;
constexpr uint64_t kMaxPackBytesPerNeededByte = 4;
// A restore reads across a gap of this size, rather than send another request.
constexpr uint64_t kMaxGapBytes = 1 << 20;

bool Continues(const Piece& before, const Piece& piece) {
  if (before.extents.size() > 1 || piece.extents.size() > 1) return false;
  const Extent &first = before.extents[0], &second = piece.extents[0];
  const uint64_t end = uint64_t{first.offset} + first.bytes;
  return first.pack == second.pack && second.offset >= end && second.offset <= end + kMaxGapBytes;
}

}  // namespace

uint64_t BytesOf(const Batch& batch) {
  uint64_t bytes = 0;
  for (const Piece& piece : batch) {
    for (const Extent& extent : piece.extents) bytes += extent.bytes;
  }
  return bytes;
}

void ReuseExtents(const Index& base, const ObjectSizes& packs, Index* index) {
  if (base.cluster_id != index->cluster_id) return;
  std::map<std::pair<dfs::BlockId, dfs::Generation>, const StoredBlock*> known;
  for (const Entry& entry : base.entries) {
    for (const StoredBlock& stored : entry.blocks) known[{stored.block.id, stored.block.generation}] = &stored;
  }
  for (Entry& entry : index->entries) {
    for (StoredBlock& stored : entry.blocks) {
      const auto found = known.find({stored.block.id, stored.block.generation});
      if (found != known.end() && found->second->block.length <= stored.block.length) stored.extents = found->second->extents;
    }
  }
  std::map<PackId, uint64_t> needed;
  ForEachExtent(index->entries, [&needed](const Entry&, const Extent& extent) { needed[extent.pack] += extent.bytes; });
  for (Entry& entry : index->entries) {
    for (StoredBlock& stored : entry.blocks) {
      const auto is_usable = [&](const Extent& extent) {
        if (!HasExtent(packs, extent)) return false;
        return stored.extents.size() > 1 || needed[extent.pack] * kMaxPackBytesPerNeededByte >= packs.at(ObjectName(extent.pack));
      };
      stored.extents.erase(std::ranges::find_if_not(stored.extents, is_usable), stored.extents.end());
    }
  }
}

std::vector<Batch> PlanPacks(BackupId id, const std::string& snapshot, Index* index) {
  std::vector<Batch> packs;
  uint32_t filled = 0;
  for (Entry& entry : index->entries) {
    uint64_t offset = 0;
    for (StoredBlock& stored : entry.blocks) {
      const uint64_t end = offset + stored.block.length;
      for (const Extent& extent : stored.extents) offset += extent.bytes;
      while (offset < end) {
        const auto bytes = static_cast<uint32_t>(std::min(end - offset, kPackBytes));
        if (packs.empty() || filled + bytes > kPackBytes || packs.back().size() == kMaxPiecesPerPack) {
          packs.emplace_back();
          filled = 0;
        }
        stored.extents.push_back({{id, packs.size() - 1}, filled, bytes});
        packs.back().push_back({snapshot + entry.path, offset, {stored.extents.back()}});
        filled += bytes;
        offset += bytes;
      }
    }
  }
  return packs;
}

std::vector<Batch> PlanReads(std::vector<Piece> pieces) {
  std::ranges::sort(pieces, {}, [](const Piece& piece) { return std::pair(piece.extents[0].pack, piece.extents[0].offset); });
  std::vector<Batch> batches;
  for (Piece& piece : pieces) {
    if (batches.empty() || !Continues(batches.back().back(), piece)) batches.emplace_back();
    batches.back().push_back(std::move(piece));
  }
  return batches;
}

}  // namespace tusk::cluster::backup
