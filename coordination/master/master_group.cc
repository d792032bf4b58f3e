#include "coordination/master/master_group.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>

#include "common/base/invariants.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "coordination/master/master_group_impl.h"

namespace tusk::coordination {
namespace {

// A standby that lacks more than this is not ready, and sends readers to the leader at once.
constexpr LogIndex kMaxReadyLag = 10'000;

struct PendingRead {
  PendingRead(asio::io_context& context, Duration patience) : timer(context, patience) {}
  asio::steady_timer timer;
  bool confirmed = false;
};

}  // namespace

std::string MasterGroup::Impl::LeaderAddress() const {
  if (!replaced.ok()) return {};
  return group->leads() ? address : group->leader_address();
}

Status MasterGroup::Impl::NotLeader() const {
  const std::string who = "the " + options.noun + " at " + address;
  if (!started || stopped) return rpc::NotLeaderError(who + " is starting or stopping", {});
  if (!successor.empty()) return rpc::NotLeaderError(who + " is handing over", successor);
  const std::string leader = LeaderAddress();
  if (leader == address) return rpc::NotLeaderError(who + " is taking over", leader);
  if (!leader.empty()) return rpc::NotLeaderError(who + " is a standby", leader);
  return rpc::NotLeaderError(who + " knows no leader: " + (problems.empty() ? "an election is under way" : problems.front()), {});
}

MasterGroup::MasterGroup(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

MasterGroup::~MasterGroup() { Stop(); }

Result<std::unique_ptr<MasterGroup>> MasterGroup::Open(LoopThread& loop, const Clock& clock, storage::Disk& disk,
                                                       observe::Metrics& metrics, Options options) {
  std::unique_ptr<MasterGroup> master(new MasterGroup(std::make_unique<Impl>(loop, clock, disk, metrics, std::move(options))));
  TUSK_TRY(master->impl_->OpenDirectory());
  return master;
}

uint64_t MasterGroup::cluster_id() const { return impl_->options.log.cluster_id; }
const Log& MasterGroup::log() const { return *impl_->log; }
LogIndex MasterGroup::installing() const { return impl_->record.installing.index; }

Status MasterGroup::Attach(MasterState& state, rpc::Server& server) { return impl_->Attach(state, server); }

Status MasterGroup::Start(const net::Endpoint& self, const std::string& http_address) {
  return impl_->loop.RunBlocking(impl_->Start(self.ToString(), http_address));
}

void MasterGroup::HandOverBeforeStop() {
  Impl& impl = *impl_;
  if (!impl.loop.CallBlocking([&] { return impl.Serving() && !impl.group->core().IsSoleVoter(); })) return;
  const auto leader = impl.loop.RunBlocking(impl.HandOver({}, impl.address + " handed over because it was stopped", true));
  LOG_IF(WARNING, !leader.ok()) << "stopping without a handover: " << leader.status().message();
}

void MasterGroup::Stop() {
  Impl& impl = *impl_;
  if (impl.loop.CallBlocking([&] { return std::exchange(impl.stopped, true); })) return;
  impl.tasks.CancelAndWait();
  if (!impl.loop.context().stopped()) impl.loop.RunBlocking(impl.StopReplicating());
  impl.client.Stop();
  impl.pool.Stop();
  if (impl.log == nullptr) return;
  const Status flushed = impl.log->Flush();
  LOG_IF(WARNING, !flushed.ok()) << "the " << impl.options.noun << "'s log was not written to its end: " << flushed;
  // The log's writer must not post to a loop that may be gone by the time this object is destroyed.
  impl.log->OnDurable([](const Status&) {});
}

bool MasterGroup::serving() const { return impl_->Serving(); }
Term MasterGroup::forced_term() const { return impl_->record.forced_term; }
Term MasterGroup::term() const { return impl_->group != nullptr ? impl_->group->term() : impl_->log->hard_state().term; }
Status MasterGroup::NotLeader() const { return impl_->NotLeader(); }

Result<LogIndex> MasterGroup::Append(std::vector<std::byte> payload) {
  if (!impl_->Serving()) return impl_->NotLeader();
  return impl_->group->Append(impl_->payloads.Keep(std::move(payload)));
}

bool MasterGroup::IsCurrent() const { return impl_->Serving() && impl_->group->core().IsSoleVoter(); }

Task<Status> MasterGroup::AwaitCurrent() {
  Impl& impl = *impl_;
  if (!impl.started || !impl.replaced.ok() || impl.group->commit() > impl.group->applied() + kMaxReadyLag) {
    if (impl.serving_term == 0) co_return impl.NotLeader();
  }
  const auto read = std::make_shared<PendingRead>(impl.loop.context(), 2 * impl.options.election_timeout);
  impl.group->ReadIndex([read](const Result<LogIndex>& index) {
    read->confirmed = index.ok();
    read->timer.expires_at(asio::steady_timer::time_point::min());
  });
  boost::system::error_code woken;
  co_await read->timer.async_wait(asio::redirect_error(asio::use_awaitable, woken));
  co_return read->confirmed ? OkStatus() : impl.NotLeader();
}

void MasterGroup::ReleaseLog(LogIndex keep_from) {
  if (keep_from <= impl_->released_before) return;
  impl_->released_before = keep_from;
  if (impl_->started) impl_->tasks.Spawn(impl_->CompactLog());
}

void MasterGroup::RaiseTerm(Term term) {
  if (term <= impl_->group->term()) return;
  impl_->expected_term = term + 1;
  impl_->expected_reason = "a worker had obeyed the higher epoch " + std::to_string(term);
  impl_->group->Intervene(raft::RaiseTerm{term});
}

void MasterGroup::SetUnfit(std::string reason) { impl_->unfit = std::move(reason); }

MasterStatus MasterGroup::status() const { return impl_->Describe(); }

Status MasterGroup::CheckReady() const {
  const Impl& impl = *impl_;
  if (impl.serving_term != 0) return OkStatus();
  if (!impl.started || impl.LeaderAddress().empty() || impl.group->leads()) return Unavailable(impl.NotLeader().message());
  const raft::Raft& core = impl.group->core();
  // An entry of the present term shows that the commit index is the leader's.
  const LogIndex applied = impl.group->applied();
  const bool current = core.Knows(applied) && core.TermAt(applied) == core.term() && applied + kMaxReadyLag >= core.commit();
  if (current && core.configuration().IsVoter(impl.record.self)) return OkStatus();
  return Unavailable("this " + impl.options.noun + " is catching up with the leader at " + impl.LeaderAddress() +
                     ", and is at entry " + std::to_string(applied));
}

Status MasterGroup::CheckInvariants() const {
  const Impl& impl = *impl_;
  if (!impl.started || impl.stopped || !impl.replaced.ok()) return OkStatus();
  const Group& group = *impl.group;
  const raft::Raft& core = group.core();
  Invariants check("the " + impl.options.noun + " at " + impl.address);

  const bool is_active = impl.serving_term != 0;
  check.Require(!is_active || (group.leads() && group.term() == impl.serving_term), "an active master leads in its term");
  check.Require(!is_active || group.applied() <= group.commit(), "an active master has applied only committed entries");
  if (group.leads() && core.Knows(group.applied())) {
    const bool has_applied_own_entry = core.TermAt(group.applied()) == group.term();
    check.Require(is_active == has_applied_own_entry, "a leader is active once it has applied an entry of its term");
  }
  check.Require(is_active || impl.successor.empty(), "only an active master hands over");
  check.Require(group.leader() == raft::kNobody || impl.leadership.term == group.term(),
                "the reported leader is the current one");

  const LogPosition& base = impl.record.base;
  const LogIndex installing = impl.record.installing.index;
  check.Require(impl.dropped_before <= base.index + 1, "the log is dropped only up to the recorded position");
  check.Require(impl.log->first_index() <= std::max(base.index, installing) + 1, "the log continues a recorded position");
  check.Require(group.applied() <= std::max(group.last(), installing), "the state comes from the log or from a snapshot");
  if (base.index > core.base() && base.index <= core.commit()) {
    check.Require(core.TermAt(base.index) == base.term, "the recorded position has the term of its entry");
  }
  return check.status();
}

}  // namespace tusk::coordination
