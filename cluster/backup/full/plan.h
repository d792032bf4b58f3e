// Decides which bytes a backup copies into which pack, and which reads a restore makes.
//
// Thread: any.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cluster/backup/full/stored_extents.h"

namespace tusk::cluster::backup {

// Consecutive bytes of a file in the DFS.
struct Piece {
  std::string path{};
  std::vector<Extent> extents{};
  // How a restore stores them.
  uint64_t block_size = 0;
  uint16_t replication = 0;
  // Where a backup reads them, and what they are.
  uint64_t offset = 0;
  BlockOffset begin{};
  static void Fields(auto& self, auto visit) {
    visit(self.path, self.extents, self.block_size, self.replication, self.offset, self.begin);
  }
};

// Either pieces of one extent each, in the order of their common pack, or one piece of several extents.
using Batch = std::vector<Piece>;
uint64_t BytesOf(const Batch& batch);

struct BatchResult {
  // Of a backup: the extent of each piece. It has no bytes if the piece could not be read.
  std::vector<Extent> extents{};
  // Otherwise: the paths of the pieces that the repository has lost, and the packs that are to blame.
  std::vector<std::string> damaged{};
  std::vector<PackId> damaged_packs{};
  static void Fields(auto& self, auto visit) { visit(self.extents, self.damaged, self.damaged_packs); }
};

// Gives the blocks the extents that are stored, and planned ones of this backup for the remaining bytes. Returns a batch for each
// new pack. A planned extent has the number of its batch as that of its pack, and the offset in the batch's bytes.
Result<std::vector<Batch>> PlanPacks(BackupId id, const std::string& snapshot, const StoredExtents& stored, Segment* segment);
// Replaces the planned extents, and marks the files that lack one as lost. Returns the number of copied bytes.
uint64_t TakeWrittenExtents(BackupId id, std::span<const BatchResult> results, Segment* segment);

std::vector<Batch> PlanReads(std::vector<Piece> pieces);

}  // namespace tusk::cluster::backup
