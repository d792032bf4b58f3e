// Chooses the compactions that RocksDB does not make by itself, because it only acts on writes and never merges files whose keys
// do not overlap. Each one frees or merges a fixed share of what it rewrites, which bounds their cost.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tusk::tablets {

struct StoredFile {
  std::string first_key{}, last_key{};
  uint64_t bytes = 0;
  bool has_many_expired = false;
};

struct StoreContents {
  // After level 0, the files of a level are in the order of their keys.
  std::vector<std::vector<StoredFile>> levels{};
  // These include memory. A deletion is also an entry, and dropped bytes are those that range deletions hide.
  uint64_t bytes = 0, entries = 0, deletions = 0, dropped_bytes = 0;
};

// Both keys are included, and an empty one is no bound.
struct PlannedCompaction {
  std::string first_key{}, last_key{};
  bool operator==(const PlannedCompaction&) const = default;
};

std::optional<PlannedCompaction> PlanCompaction(const StoreContents& contents);

}  // namespace tusk::tablets
