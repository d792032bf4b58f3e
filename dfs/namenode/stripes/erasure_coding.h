// The leader's background work for erasure coding: it searches for cold blocks, has them encoded, and ends stripes.
//
// The stripes that exist are repaired and trimmed by the block manager (blocks/stripe_planner.h).
//
// Thread:   namespace loop.
// Recovery: volatile; see its parts.
#pragma once

#include <deque>
#include <optional>

#include "dfs/namenode/stripes/cold_search.h"
#include "dfs/namenode/stripes/encoder.h"
#include "dfs/namenode/stripes/reviewer.h"

namespace tusk::dfs::namenode {

class ErasureCoding {
 public:
  // Every kErasureStepInterval. Does nothing on a standby, in safe mode, or without policies and stripes.
  Task<void> Step(Core& core);
  // After each entry that the leader has applied.
  void Apply(const Effects& effects);
  ErasureReport Report(const Core& core) const;

  StripeEncoder encoder;

 private:
  void Search(const Core& core, int64_t now_ms);
  Task<void> BeginStripes(Core& core);
  void CountAhead(const Core& core, int64_t now_ms);
  // The search or its copy, whichever is further. A pass must be under way.
  const ColdSearch& Furthest() const;
  uint64_t WaitingOfPass() const;

  StripeReviewer reviewer_;
  std::optional<ColdSearch> search_;  // nothing: it pauses
  // While the search waits for the encoder, a copy of it runs ahead and counts the backlog.
  std::optional<ColdSearch> counter_;
  std::deque<BlockGroup> groups_;  // found, and not begun
  size_t steps_ = 0;
  uint64_t committed_before_pass_ = 0;
  uint64_t waiting_bytes_ = 0;  // after the last whole pass
  TimePoint next_pass_;
  bool is_hurried_ = false;
  bool has_counted_ = false;  // since the last change of a policy
};

}  // namespace tusk::dfs::namenode
