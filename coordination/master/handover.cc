// Planned changes of the leader, and the forced recovery after a majority is lost.
#include <glog/logging.h>

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "coordination/master/diagnosis.h"
#include "coordination/master/master_group_impl.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kDrainPoll{1};
// Clients wait while the successor applies what it lacks.
constexpr LogIndex kMaxSuccessorLag = 50'000;
// The lost masters may come back and hold a few elections before they find out. The workers must still refuse their orders.
constexpr Term kForcedTermGap = 1'000;

// Sets a flag for as long as a coroutine runs, also if it is cancelled.
class RaisedFlag {
 public:
  explicit RaisedFlag(bool& flag) : flag_(flag) { flag_ = true; }
  ~RaisedFlag() { flag_ = false; }
  RaisedFlag(const RaisedFlag&) = delete;

 private:
  bool& flag_;
};

}  // namespace

Status MasterGroup::Impl::OnOfferLead(wire::OfferLeadRequest::Reader offer) {
  const std::string who = "the " + options.noun + " at " + address;
  if (offer.getGroupId() != record.group_id || !started)
    return FailedPrecondition(who + " is not a running member of this group");
  if (const std::string why = WhyCannotTakeOver(); !why.empty() && !offer.getEvenIfUnfit()) {
    return FailedPrecondition(who + " cannot take over: " + why);
  }
  if (group->applied() + kMaxSuccessorLag < offer.getCommitIndex()) {
    return FailedPrecondition(who + " is " + std::to_string(offer.getCommitIndex() - group->applied()) +
                              " entries behind; try again when `" + options.admin_command +
                              " member list` shows that it has caught up");
  }
  expected_term = offer.getTerm() + 1;
  expected_reason = offer.getReason();
  return OkStatus();
}

Task<Result<raft::NodeId>> MasterGroup::Impl::FindSuccessor(std::string to, std::string reason, bool even_if_unfit) {
  const raft::Configuration configuration = group->configuration();
  std::vector<raft::NodeId> candidates = configuration.voters;
  std::erase(candidates, record.self);
  if (!to.empty()) {
    const std::optional<raft::NodeId> named = FindMember(configuration, to);
    if (!named || !configuration.IsVoter(*named)) {
      co_return NotFound(to + " is not a voting " + options.noun + "; `" + options.admin_command +
                         " member list` shows the members");
    }
    candidates.assign(1, *named);
  }
  std::stable_sort(candidates.begin(), candidates.end(),
                   [this](raft::NodeId a, raft::NodeId b) { return group->AcknowledgedBy(a) > group->AcknowledgedBy(b); });
  Status refusal = FailedPrecondition("there is no other " + options.noun + " to hand over to; add one with `" +
                                      options.admin_command + " member add ADDRESS`");
  const rpc::CallOptions shortly{.deadline = options.election_timeout, .retry = false};
  const auto fill = [&](wire::OfferLeadRequest::Builder offer) {
    offer.setGroupId(record.group_id);
    offer.setTerm(group->term());
    offer.setReason(reason);
    offer.setCommitIndex(group->commit());
    offer.setEvenIfUnfit(even_if_unfit);
  };
  for (const raft::NodeId candidate : candidates) {
    const std::string at = MemberInfoOf(configuration, candidate).address;
    refusal =
        FailedPrecondition("the " + options.noun + " at " + at + " does not answer, so it cannot take over; start it first");
    const Result<net::Endpoint> endpoint = net::ParseEndpoint(at);
    if (!endpoint.ok()) continue;
    const auto accepted = co_await client.Call(*endpoint, kMasterOfferLead, fill, shortly);
    if (accepted.ok()) co_return candidate;
    if (accepted.status().code() == Code::kFailedPrecondition) refusal = accepted.status();
  }
  co_return refusal;
}

Task<Result<std::string>> MasterGroup::Impl::HandOver(std::string to, std::string reason, bool even_if_unfit) {
  if (!Serving() || choosing_successor) co_return NotLeader();
  if (!to.empty() && FindMember(group->configuration(), to) == record.self) co_return address;
  const Term term = serving_term;
  std::optional<RaisedFlag> choosing(std::in_place, choosing_successor);
  Result<raft::NodeId> found = co_await FindSuccessor(to, reason, false);
  if (!found.ok() && even_if_unfit) found = co_await FindSuccessor(to, reason, true);
  TUSK_CO_ASSIGN(const raft::NodeId next, std::move(found));
  choosing.reset();
  if (!Serving() || serving_term != term) co_return NotLeader();
  const std::string next_address = MemberInfoOf(group->configuration(), next).address;
  LOG(INFO) << "handing over to the " << options.noun << " at " << next_address << ": " << reason;
  successor = next_address;

  // No request fails if those that are under way are answered first.
  const TimePoint drained_by = Clock::System().Now() + options.election_timeout / 2;
  while (serving_term == term && group->applied() < group->last_appended() && Clock::System().Now() < drained_by) {
    TUSK_CO_TRY(co_await SleepFor(kDrainPoll));
  }
  if (serving_term == term) group->Transfer(next);
  const TimePoint deadline = Clock::System().Now() + 2 * options.election_timeout;
  for (bool changed = true; changed && leadership.term == term;) changed = co_await role_changed.WaitUntil(deadline);
  if (leadership.term != term && leadership.address == next_address) co_return next_address;
  if (serving_term == term) {
    // The state has been told that it cannot append, so it serves again only in a new term.
    expected_term = term + 1;
    expected_reason = "its handover to " + next_address + " failed";
    group->Intervene(raft::Resign{});
  }
  co_return Aborted("the " + options.noun + " at " + next_address + " did not take over in time; `" + options.admin_command +
                    " member list` shows who leads");
}

void MasterGroup::Impl::BecomeSoleVoter() {
  const std::string note = ToText({.address = address, .client_address = {}, .number = 1});
  const Term before = group->term();
  group->Intervene(raft::ForceSoleVoter{record.forced_term, note});
  if (group->term() == before) return;
  expected_term = group->term() + 1;
  expected_reason = "an operator forced a recovery";
}

Task<Status> MasterGroup::Impl::ForceRecovery() {
  TUSK_CO_TRY(replaced);
  if (!started || forcing)
    co_return Unavailable("the " + options.noun + " is starting, or is being recovered already; try again");
  const RaisedFlag once(forcing);
  const std::vector<MasterPeer> peers = co_await AskPeers();
  TUSK_CO_TRY(CheckNotReplaced(record.group_id, peers, words));
  TUSK_CO_TRY(CheckForcedRecovery(Describe(), peers, words));
  // A new id keeps the lost masters out if they come back. From here on, the old group can change nothing in this log.
  record.former_group_id = std::exchange(record.group_id, SecureRandom64() | 1);
  record.forced_term = group->term() + kForcedTermGap;
  groups->set_cluster(record.group_id);
  const Status saved = co_await SaveRecord();
  // The file may have either content, and only a restart finds out which.
  LOG_IF(FATAL, !saved.ok()) << "cannot record the forced recovery of group " << IdText(record.former_group_id) << ": " << saved;
  transport->set_cluster(record.group_id);
  membership->set_cluster(record.group_id);
  LOG(WARNING) << "forced recovery: this " << options.noun << " goes on alone from entry " << group->last();
  BecomeSoleVoter();
  for (bool changed = true; changed && serving_term == 0;) changed = co_await role_changed.WaitUntil(TimePoint::max());
  co_return OkStatus();
}

}  // namespace tusk::coordination
