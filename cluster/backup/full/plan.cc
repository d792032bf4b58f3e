#include "cluster/backup/full/plan.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"

namespace tusk::cluster::backup {
namespace {

// This spreads small files over the maps.
constexpr size_t kMaxPiecesPerPack = 2000;
// A restore reads across a gap of this size, rather than send another request.
constexpr uint64_t kMaxGapBytes = 1 << 20;

bool Continues(const Piece& before, const Piece& piece) {
  if (before.extents.size() > 1 || piece.extents.size() > 1) return false;
  const Extent &first = before.extents[0], &second = piece.extents[0];
  const uint64_t end = first.end();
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

Result<std::vector<Batch>> PlanPacks(BackupId id, const std::string& snapshot, const StoredExtents& stored, Segment* segment) {
  std::vector<Batch> packs;
  uint32_t filled = 0;
  for (Entry& entry : *segment) {
    uint64_t block_offset = 0;
    for (StoredBlock& block : entry.blocks) {
      for (BlockOffset begin{block.block.id, block.block.generation}; begin.offset < block.block.length;
           begin.offset += block.extents.back().bytes) {
        const uint64_t left = block.block.length - begin.offset;
        TUSK_ASSIGN(const std::optional<Extent> found, stored.Find(begin));
        if (found && found->bytes <= left) {
          block.extents.push_back(*found);
          continue;
        }
        entry.is_lost = entry.is_lost || block.is_missing;
        if (block.is_missing) break;
        const auto bytes = static_cast<uint32_t>(std::min(left, kPackBytes));
        if (packs.empty() || filled + bytes > kPackBytes || packs.back().size() == kMaxPiecesPerPack) {
          packs.emplace_back();
          filled = 0;
        }
        block.extents.push_back({{id, packs.size() - 1}, filled, bytes});
        packs.back().push_back({.path = snapshot + entry.path,
                                .extents = {block.extents.back()},
                                .offset = block_offset + begin.offset,
                                .begin = begin});
        filled += bytes;
      }
      block_offset += block.block.length;
    }
  }
  return packs;
}

uint64_t TakeWrittenExtents(BackupId id, std::span<const BatchResult> results, Segment* segment) {
  std::vector<size_t> taken(results.size());
  uint64_t copied = 0;
  for (Entry& entry : *segment) {
    for (StoredBlock& block : entry.blocks) {
      for (Extent& extent : block.extents) {
        if (extent.pack.backup != id) continue;
        const uint64_t batch = extent.pack.number;
        const size_t piece = taken.at(batch)++;
        extent = results[batch].extents.at(piece);
        copied += extent.bytes;
      }
      const auto unread = std::ranges::find(block.extents, 0u, &Extent::bytes);
      entry.is_lost = entry.is_lost || unread != block.extents.end();
      block.extents.erase(unread, block.extents.end());
    }
  }
  return copied;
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
