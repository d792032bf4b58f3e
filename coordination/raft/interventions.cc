// Events by which the driver brings an election forward, or ends a term. All but ForceSoleVoter are safe at any time, because
// they do only what a timeout or a message of a higher term could do as well.
#include <algorithm>

#include "coordination/raft/raft.h"

namespace tusk::coordination::raft {

void Raft::On(const LeaderGone& gone) {
  // In a later term an election is under way, which another campaign would only disturb.
  if (gone.term != state_.term || role_ == Role::kLeader || role_ == Role::kCandidate) return;
  if (leader_ != kNobody) BecomeFollower(state_.term, kNobody);
  election_deadline_ = std::min(election_deadline_, now_ + random_ % options_.heartbeat);
}

void Raft::On(const RaiseTerm& raise) {
  if (raise.term <= state_.term) return;
  BecomeFollower(raise.term, kNobody);
  if (IsSoleVoter()) election_deadline_ = now_;
}

void Raft::On(const Resign&) {
  if (role_ != Role::kLeader) return;
  BecomeFollower(state_.term, kNobody);
  OnTimeoutNow();
}

void Raft::On(const ForceSoleVoter& force) {
  if (log_.last_term() >= force.term) return;
  BecomeFollower(std::max(force.term, state_.term + 1), kNobody);
  lost_up_to_ = 0;
  Configuration alone{{options_.self}, {}, {{options_.self, force.address}}};
  Entry entry;
  entry.type = EntryType::kConfiguration;
  entry.term = state_.term;
  entry.payload = std::make_shared<const std::vector<std::byte>>(Encode(alone));
  AppendEntry(std::move(entry));
  election_deadline_ = now_;
}

}  // namespace tusk::coordination::raft
