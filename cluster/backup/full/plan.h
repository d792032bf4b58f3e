// Decides which bytes a backup copies into which pack, and which reads a restore makes.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "cluster/backup/full/repository.h"

namespace tusk::cluster::backup {

// Consecutive bytes of a file in the DFS.
struct Piece {
  std::string path{};
  // Where a backup reads them.
  uint64_t offset = 0;
  std::vector<Extent> extents{};
  // How a restore stores them.
  uint64_t block_size = 0;
  uint16_t replication = 0;
  static void Fields(auto& self, auto visit) { visit(self.path, self.offset, self.extents, self.block_size, self.replication); }
};

// Either pieces of one extent each, in the order of their common pack, or one piece of several extents.
using Batch = std::vector<Piece>;
uint64_t BytesOf(const Batch& batch);

// Gives blocks the extents that the base has of them. Packs that are mostly unneeded are not used, so that they can expire.
void ReuseExtents(const Index& base, const ObjectSizes& packs, Index* index);
// Gives the remaining bytes extents without checksums in new packs, in the order of the index. Returns a batch for each pack.
std::vector<Batch> PlanPacks(BackupId id, const std::string& snapshot, Index* index);
std::vector<Batch> PlanReads(std::vector<Piece> pieces);

}  // namespace tusk::cluster::backup
