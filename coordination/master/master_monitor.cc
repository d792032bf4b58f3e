// What a master watches in the background: whether its leader still runs, the other masters, and its own disk.
#include <glog/logging.h>

#include <algorithm>
#include <optional>

#include "common/base/version.h"
#include "common/rpc/leader_method.h"
#include "common/runtime/ticks.h"
#include "coordination/master/diagnosis.h"
#include "coordination/master/discovery.h"
#include "coordination/master/master_group_impl.h"
#include "coordination/master/status_wire.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kPeerInterval{1'000};
// A problem that has been solved must not be shown for long.
constexpr std::chrono::milliseconds kPeerIntervalWithProblems{250};
constexpr std::chrono::milliseconds kPeerDeadline{500};
// Masters that are started together may take this long to open their states.
constexpr std::chrono::seconds kStartPatience{60};
constexpr std::chrono::milliseconds kDiskInterval{200};
// Checks are counted, and not time, so that a pause of the whole process is not blamed on the disk.
constexpr int kSlowDiskChecks = 10;
constexpr std::chrono::seconds kSlowDiskMemory{30};

}  // namespace

MasterGauges::MasterGauges(observe::Metrics& metrics, const observe::Labels& labels)
    : active(metrics.Gauge("tusk_master_active", "1 on the active master.", labels)),
      has_leader(metrics.Gauge("tusk_master_has_leader", "1 while this master knows a leader.", labels)),
      term(metrics.Gauge("tusk_master_term", "The Raft term, which is the epoch of the leader's orders.", labels)),
      voters(metrics.Gauge("tusk_master_voters", "Masters that vote.", labels)),
      voters_answering(
          metrics.Gauge("tusk_master_voters_answering", "On the leader: voters that it hears, including itself.", labels)),
      lag_entries(metrics.Gauge("tusk_master_lag_entries",
                                "Committed entries that this master has not applied or, on the leader, that a member lacks.",
                                labels)),
      problems(metrics.Gauge("tusk_master_problems", "Problems of the group that this master's status lists.", labels)),
      leader_changes(
          metrics.Counter("tusk_master_leader_changes_total", "Terms in which this master has known a leader.", labels)) {}

// A process that was killed refuses connections at once, so its successor need not wait for the election timeout. A mistake costs
// little: the pre-vote fails while a majority still hears the leader.
Task<void> MasterGroup::Impl::WatchLeader() {
  const std::chrono::milliseconds silence = options.election_timeout * 3 / 10;
  const rpc::CallOptions probe{.deadline = options.election_timeout / 2, .retry = false};
  for (;;) {
    if (group->leads() || leadership.term != group->term() || leadership.address.empty() || leadership.address == address) {
      const bool changed = co_await role_changed.WaitUntil(TimePoint::max());
      if (!changed) co_return;
      continue;
    }
    const std::chrono::milliseconds until_silent = silence - std::chrono::milliseconds(group->LeaderSilence());
    const std::chrono::milliseconds pause =
        until_silent.count() > 0 ? std::min(until_silent, silence) : options.election_timeout / 10;
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return;
    const Term term = leadership.term;
    const Result<net::Endpoint> leader = net::ParseEndpoint(leadership.address);
    const auto is_silent = [&] { return !group->leads() && std::chrono::milliseconds(group->LeaderSilence()) >= silence; };
    if (!leader.ok() || !is_silent()) continue;
    const TimePoint asked = Clock::System().Now();
    const auto reply = co_await client.Call(
        *leader, rpc::kFindLeader, [](rpc::wire::FindLeaderRequest::Builder) {}, probe);
    const bool refused = reply.status().code() == Code::kUnavailable && Clock::System().Now() - asked < probe.deadline;
    if (leadership.term != term || !is_silent()) continue;
    // A member that has been removed may have missed that, and would wait for this leader for ever.
    const bool timed_out = std::chrono::milliseconds(group->LeaderSilence()) >= 2 * options.election_timeout;
    const bool gone = refused || (reply.ok() && !(*reply)->getLeads());
    leadership.found_gone = leadership.found_gone || refused;
    if (gone || (timed_out && group->leader() != raft::kNobody)) group->Intervene(raft::LeaderGone{term});
  }
}

Task<std::vector<MasterPeer>> MasterGroup::Impl::AskPeers() {
  std::vector<std::string> addresses = SortedAddresses(options);
  for (const auto& [id, note] : group->configuration().addresses) {
    if (id != record.self) addresses.push_back(MemberInfoOf(note).address);
  }
  std::sort(addresses.begin(), addresses.end());
  addresses.erase(std::unique(addresses.begin(), addresses.end()), addresses.end());
  std::erase(addresses, options.self.ToString());
  std::erase(addresses, address);
  std::vector<MasterPeer> peers;
  for (const std::string& other : addresses) {
    MasterPeer peer = co_await AskMaster(client, clock, other, kPeerDeadline);
    peers.push_back(std::move(peer));
  }
  co_return peers;
}

Task<void> MasterGroup::Impl::WatchPeers() {
  const TimePoint patient_until = Clock::System().Now() + kStartPatience;
  LastingFindings findings(kPeerInterval);
  std::optional<TimePoint> rival_since;
  for (;;) {
    const Term term = leadership.term;
    const std::vector<MasterPeer> peers = co_await AskPeers();
    replaced = CheckNotReplaced(record.group_id, peers, words);
    // A leader that has just been removed may take an election timeout or two to notice.
    const Status alone = group->core().IsSoleVoter() ? CheckNoOtherLeader(record.group_id, peers, words) : OkStatus();
    if (alone.ok()) rival_since.reset();
    if (!alone.ok() && !rival_since) rival_since = Clock::System().Now();
    if (replaced.ok() && rival_since && Clock::System().Now() - *rival_since >= 3 * options.election_timeout) replaced = alone;
    if (!replaced.ok()) break;
    for (const MasterPeer& peer : peers) {
      const bool is_leader = peer.status.group_id == record.group_id && peer.address == leadership.address;
      if (is_leader && peer.status.term == leadership.term) leadership.reason = peer.status.change_reason;
    }
    if (leadership.term != term) continue;
    const bool is_starting = term == 0 && Clock::System().Now() < patient_until;
    const std::vector<std::string> lasting =
        findings.Update(DiagnoseGroup(Describe(), peers, words, is_starting), Clock::System().Now());
    for (const std::string& problem : lasting) {
      LOG_IF(WARNING, std::find(problems.begin(), problems.end(), problem) == problems.end()) << problem;
    }
    problems = lasting;
    UpdateGauges();
    const TimePoint next = Clock::System().Now() + (problems.empty() && !rival_since ? kPeerInterval : kPeerIntervalWithProblems);
    for (bool changed = true; changed && leadership.term == term;) changed = co_await role_changed.WaitUntil(next);
    if (leadership.term != term) findings.Clear();
  }
  LOG(ERROR) << replaced.message();
  StepDown();
  // This blocks the loop, which has nothing left to serve.
  RememberReplaced(replaced);
  problems.assign(1, replaced.message());
  co_await StopReplicating();
  UpdateGauges();
  role_changed.NotifyAll();
}

// Otherwise the masters that were left out could elect a leader whenever the survivor is down, and serve their abandoned state.
void MasterGroup::Impl::RememberReplaced(const Status& why) const {
  const Status marked = MarkReplaced(disk, options.directory, why.message());
  LOG_IF(ERROR, !marked.ok()) << "cannot record that this " << options.noun << " was left out, so keep it stopped: " << marked;
}

std::string MasterGroup::Impl::WhyUnfit() const {
  if (!unfit.empty() || clock.Now() >= disk_slow_until) return unfit;
  return "the disk of " + options.directory + " has taken more than " +
         std::to_string((kSlowDiskChecks * kDiskInterval).count()) +
         " ms for a write; look at it with `iostat -x 1`, and give the log a disk that no other program keeps busy";
}

std::string MasterGroup::Impl::WhyCannotTakeOver() const {
  std::string why = WhyUnfit();
  return why.empty() && started && !stopped && !group->leads() ? state->WhyNotReadyToLead() : why;
}

Task<void> MasterGroup::Impl::WatchDisk() {
  LogIndex awaited = 0;
  int checks = 0;
  while (replaced.ok()) {
    const Status slept = co_await SleepFor(UntilNextTick(kDiskInterval));
    if (!slept.ok()) co_return;
    // A standby's log may have been truncated since.
    if (group->core().saved() >= std::min(awaited, group->last())) {
      awaited = group->last();
      checks = 0;
    } else if (++checks >= kSlowDiskChecks) {
      const bool was_slow = clock.Now() < disk_slow_until;
      disk_slow_until = clock.Now() + kSlowDiskMemory;
      LOG_IF(WARNING, !was_slow) << WhyUnfit();
    }
    // A leader whose disk has recovered stays: the change would only add a pause.
    const bool hand_over = (!unfit.empty() || checks >= kSlowDiskChecks) && Serving() && !group->core().IsSoleVoter();
    if (hand_over) {
      const std::string anybody;
      const std::string reason = address + " handed over: " + WhyUnfit();
      const Result<std::string> leader = co_await HandOver(anybody, reason, false);
      LOG_IF_EVERY_N(WARNING, !leader.ok(), 240) << "this " << options.noun << " stays active: " << leader.status().message();
    }
    // Not awaited, because it waits for the disk that this loop watches.
    const bool may_compact = released_before > std::max(dropped_before, log->first_index()) || record.installing.index != 0;
    if (may_compact && !compacting) tasks.Spawn(CompactLog());
  }
}

MasterStatus MasterGroup::Impl::Describe() const {
  const raft::Configuration& configuration = group->configuration();
  MasterStatus status{.group = options.name,
                      .group_id = record.group_id,
                      .former_group_id = record.former_group_id,
                      .id = record.self,
                      .address = address,
                      .version = std::string(Version()),
                      .term = group->term(),
                      .leader = LeaderAddress(),
                      .last_index = group->last(),
                      .last_term = group->core().TermAt(group->last()),
                      .commit_index = std::max(group->commit(), group->applied()),
                      .applied_index = group->applied(),
                      .change_reason = leadership.reason,
                      .change_time_ms = leadership.since_ms,
                      .wall_time_ms = clock.WallMillis(),
                      .problems = problems};
  if (replaced.ok() && configuration.IsMember(record.self)) {
    status.role = configuration.IsVoter(record.self) ? MasterRole::kStandby : MasterRole::kLearner;
  }
  if (serving_term != 0) status.role = MasterRole::kActive;
  if (std::string why = WhyCannotTakeOver(); !why.empty()) status.problems.push_back(std::move(why));
  for (const auto& [id, note] : configuration.addresses) {
    const MemberInfo info = MemberInfoOf(note);
    const bool is_self = id == record.self;
    status.members.push_back({.id = id,
                              .address = is_self ? address : info.address,
                              .http_address = info.client_address,
                              .votes = configuration.IsVoter(id),
                              .leads = id == group->leader(),
                              .answers = group->Hears(id),
                              .lag_entries = is_self || !group->leads() ? 0 : group->commit() - group->AcknowledgedBy(id)});
  }
  std::stable_sort(status.members.begin(), status.members.end(),
                   [](const MasterMember& a, const MasterMember& b) { return a.address < b.address; });
  return status;
}

void MasterGroup::Impl::UpdateGauges() {
  const MasterStatus status = Describe();
  uint64_t voters = 0, answering = 0, lag = status.commit_index - status.applied_index;
  for (const MasterMember& member : status.members) {
    voters += member.votes ? 1 : 0;
    answering += member.votes && member.answers && group->leads() ? 1 : 0;
    lag = std::max(lag, member.lag_entries);
  }
  gauges.active.Set(status.role == MasterRole::kActive ? 1 : 0);
  gauges.has_leader.Set(status.leader.empty() ? 0 : 1);
  gauges.term.Set(static_cast<double>(status.term));
  gauges.voters.Set(static_cast<double>(voters));
  gauges.voters_answering.Set(static_cast<double>(answering));
  gauges.lag_entries.Set(static_cast<double>(lag));
  gauges.problems.Set(static_cast<double>(status.problems.size()));
}

}  // namespace tusk::coordination
