// The extents that a repository has already, by the bytes of a block that they begin with. It is a hash table that moves into a
// temporary file when it grows, so that a backup needs no more memory for more files.
//
// Errors: those of that file. Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "cluster/backup/full/index.h"

namespace tusk::cluster::backup {

struct BlockOffset {
  dfs::BlockId block{};
  dfs::Generation generation{};
  uint64_t offset = 0;
  bool operator==(const BlockOffset&) const = default;
  static void Fields(auto& self, auto visit) { visit(self.block, self.generation, self.offset); }
};

struct StoredExtent {
  BlockOffset begin{};
  Extent extent{};
  static void Fields(auto& self, auto visit) { visit(self.begin, self.extent); }
};

class StoredExtents {
 public:
  explicit StoredExtents(uint64_t most_slots_in_memory = 1 << 16);
  ~StoredExtents();

  // Replaces one with the same beginning.
  Status Add(const StoredExtent& stored);
  Result<std::optional<Extent>> Find(const BlockOffset& begin) const;

 private:
  class Slots;
  Status Grow();

  const uint64_t most_slots_in_memory_;
  std::unique_ptr<Slots> slots_;
  uint64_t added_ = 0;
};

}  // namespace tusk::cluster::backup
