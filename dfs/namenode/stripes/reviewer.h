// Ends stripes. It goes through all of them again and again, some at a time, and dissolves those that should not stay
// (decisions.h). Their blocks then get their replicas back as any block does, while the stripe still protects them.
//
// Invariant: a stripe is dropped only when each of its blocks that a file or snapshot has is on as many confirmed nodes, and in as
//            many racks, as it needs without the stripe. This also holds for a stripe that an earlier leader did not commit, because
//            another copy of the NameNode's directory may have committed it. A file with a single replica keeps its
//            parity as long as it has the stripe's policy, whatever happens to the stripe's other files.
// Thread:    namespace loop.
// Recovery:  volatile. The first pass of a new leader finds the stripes that are dissolving or were not committed.
#pragma once

#include <set>
#include <vector>

#include "common/base/clock.h"
#include "common/runtime/task.h"
#include "dfs/namenode/stripes/encoder.h"

namespace tusk::dfs::namenode {

class StripeReviewer {
 public:
  // The next pass begins without its pause.
  void Hurry() { is_hurried_ = true; }
  // The stripe has lost a member to a deletion, and is looked at out of turn.
  void Add(BlockId stripe);
  // `now_ms` is the namespace's time.
  Task<void> Step(Core& core, const StripeEncoder& encoder, int64_t now_ms);

 private:
  std::vector<BlockId> NextToReview(const Core& core);
  bool IsBusy(const Core& core) const;
  Dissolution Judge(const Core& core, const Stripe& stripe, size_t usable_nodes, int64_t now_ms) const;
  Task<void> DropFinished(Core& core);

  std::optional<TimePoint> began_;  // to work
  std::set<BlockId> changed_;
  std::set<BlockId> ending_;  // to be dropped when their blocks have replicas
  BlockId next_ending_;
  TimePoint ended_at_;  // when one was last dissolved or dropped
  // The pass:
  std::optional<BlockId> after_;  // nothing: it pauses
  size_t steps_ = 0;
  TimePoint next_pass_;
  bool is_hurried_ = false;
};

// Returns the pause after a pass of so many steps, at least 1. Long passes thus run for a tenth of the time.
Duration PauseAfterPass(const Core& core, size_t steps);
inline constexpr std::chrono::milliseconds kErasureStepInterval{100};

}  // namespace tusk::dfs::namenode
