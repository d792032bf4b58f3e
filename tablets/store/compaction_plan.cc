#include "tablets/store/compaction_plan.h"

#include <algorithm>

namespace tusk::tablets {
namespace {

constexpr uint64_t kNegligibleBytes = 1 << 20, kSmallFileBytes = 16 << 20, kNegligibleDeletions = 1000;
constexpr size_t kFewestMergedFiles = 4, kMostMergedFiles = 1000;

bool IsAQuarterDeleted(const StoreContents& contents) {
  if (contents.dropped_bytes > 0 && contents.dropped_bytes >= contents.bytes / 4) return true;
  const bool is_negligible = contents.deletions < kNegligibleDeletions && contents.bytes < kNegligibleBytes;
  return !is_negligible && contents.deletions > 0 && 5 * contents.deletions >= contents.entries;
}

// A file is merged only with at least as many other bytes, so a byte is rewritten a few times at most.
std::optional<PlannedCompaction> PlanMergeOfSmallFiles(const std::vector<StoredFile>& files) {
  for (size_t first = 0; first < files.size(); ++first) {
    uint64_t sum = 0, largest = 0;
    size_t count = 0;
    for (size_t i = first; i < std::min(files.size(), first + kMostMergedFiles) && files[i].bytes < kSmallFileBytes; ++i) {
      sum += files[i].bytes;
      largest = std::max(largest, files[i].bytes);
      if (sum >= 2 * largest || sum < kNegligibleBytes) count = i + 1 - first;
    }
    if (count >= kFewestMergedFiles) return PlannedCompaction{files[first].first_key, files[first + count - 1].last_key};
  }
  return std::nullopt;
}

// A compaction also rewrites the files that the expired ones overlap.
bool IsWorthExpiring(const StoredFile& file, const StoreContents& contents) {
  uint64_t expired_bytes = 0, other_bytes = 0;
  for (const std::vector<StoredFile>& level : contents.levels) {
    for (const StoredFile& other : level) {
      if (other.last_key < file.first_key || other.first_key > file.last_key) continue;
      (other.has_many_expired ? expired_bytes : other_bytes) += other.bytes;
    }
  }
  return 3 * expired_bytes >= other_bytes;
}

}  // namespace

std::optional<PlannedCompaction> PlanCompaction(const StoreContents& contents) {
  if (IsAQuarterDeleted(contents)) return PlannedCompaction();
  for (size_t level = 1; level < contents.levels.size(); ++level) {
    if (auto merge = PlanMergeOfSmallFiles(contents.levels[level])) return merge;
  }
  for (const std::vector<StoredFile>& level : contents.levels) {
    for (const StoredFile& file : level) {
      if (file.has_many_expired && IsWorthExpiring(file, contents)) return PlannedCompaction{file.first_key, file.last_key};
    }
  }
  return std::nullopt;
}

}  // namespace tusk::tablets
