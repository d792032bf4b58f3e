// Counts, over the seeds of a long run, how many reach each rare branch of the product (common/fault/rare_branch.h).
//
// Thread: the counts are shared with all processes that are forked after the constructor.
#pragma once

#include <atomic>
#include <cstdint>
#include <span>
#include <vector>

#include "common/fault/rare_branch.h"

namespace tusk::sim {

// Only stripe_simulation sets an erasure coding policy. It answers for the marks that have the word "stripe".
enum class RareBranches : uint8_t { kOfReplicas, kOfStripes };

class RareBranchCounts {
 public:
  explicit RareBranchCounts(RareBranches counted);
  // A seed's process calls this at its end.
  void AddThisRun();
  // Prints the counts, the rarest first.
  void Print() const;
  int CountUnreached() const;

 private:
  std::vector<const fault::RareBranch*> branches_;
  std::span<std::atomic<uint64_t>> seeds_;  // of each of those
};

}  // namespace tusk::sim
