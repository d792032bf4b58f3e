// The master's state as the state machine of its Raft group: when it serves, its snapshots, and the compaction of its log.
#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "coordination/master/master_group_impl.h"

namespace tusk::coordination {
namespace {

// A standby that answers keeps the log from being dropped, but one that makes no progress must not fill the leader's disk.
constexpr LogIndex kMaxEntriesKeptForStandby = 5'000'000;

}  // namespace

void MasterGroup::Impl::StepDown() {
  successor.clear();
  if (std::exchange(serving_term, 0) == 0) return;
  LOG_IF(WARNING, !stopped) << "this " << options.noun << " is no longer active";
  state->OnStepDown();
}

void MasterGroup::Impl::Apply(std::span<const raft::Entry> entries) {
  // The group applies entries before it reports a change of role.
  if (!group->leads() || group->term() != serving_term) StepDown();
  state->Apply(entries);
  if (serving_term != 0 || !group->leads() || entries.back().term != group->term()) return;
  serving_term = group->term();
  LOG(INFO) << "this " << options.noun << " is active in term " << serving_term << ": " << leadership.reason;
  state->OnLead(serving_term);
  UpdateGauges();
  role_changed.NotifyAll();
}

void MasterGroup::Impl::OnRole(raft::Role role, Term term, raft::NodeId leader) {
  if (role != raft::Role::kLeader || term != serving_term) StepDown();
  if (leader != raft::kNobody && term != leadership.term) {
    // A standby asks the leader for the reason.
    const bool leads = role == raft::Role::kLeader;
    leadership = {.term = term,
                  .address = leads ? address : group->leader_address(),
                  .reason = leads ? WhyElected() : std::string(),
                  .since_ms = clock.WallMillis()};
    problems.clear();
    gauges.leader_changes.Increment();
    LOG_IF(INFO, !leads) << "the " << options.noun << " at " << leadership.address << " leads in term " << term;
  }
  UpdateGauges();
  role_changed.NotifyAll();
}

std::string MasterGroup::Impl::WhyElected() const {
  if (group->term() == expected_term) return expected_reason;
  if (leadership.term == 0) return group->core().IsSoleVoter() ? "it has started" : "it was elected after its start";
  if (leadership.address == address) return "it had lost contact with a majority, and was elected again";
  if (!FindMember(group->configuration(), leadership.address)) return leadership.address + " was removed from the group";
  if (leadership.found_gone) return leadership.address + " had stopped";
  return leadership.address + " was silent for " + std::to_string(group->core().leader_was_silent().value_or(0)) + " ms";
}

// The group needs only a position at its start. A file is made when a member needs one.
std::optional<Snapshot> MasterGroup::Impl::NewestSnapshot() const {
  return Snapshot{record.base.index, record.base.term, record.base.configuration, GroupDirectory(options.directory)};
}

Task<Result<Snapshot>> MasterGroup::Impl::SnapshotToSend(LogIndex min_index) {
  min_index = std::max(min_index, record.base.index);
  if (group->applied() < min_index) co_return Unavailable("entry " + std::to_string(min_index) + " is not applied here yet");
  TUSK_CO_ASSIGN(SnapshotFile file, co_await state->ExportSnapshot(min_index));
  const raft::Raft& core = group->core();
  if (file.index < min_index || file.index > core.commit() || !core.Knows(file.index)) {
    co_return Aborted("the log does not continue the snapshot " + file.path + " of entry " + std::to_string(file.index));
  }
  Snapshot snapshot{file.index, core.TermAt(file.index), core.ConfigurationAt(file.index), std::move(file.path)};
  co_return snapshot;
}

Task<Status> MasterGroup::Impl::SaveRecord() {
  const MemberRecord saved = record;
  co_return co_await pool.Run([&] { return SaveMemberRecord(disk, options.directory, saved); });
}

Task<Status> MasterGroup::Impl::Install(Snapshot snapshot) {
  // After a restart, the state may be ahead of what the group knows to be committed. It must not go back.
  if (snapshot.index <= group->applied()) co_return Aborted("the state here is as new as the snapshot " + snapshot.path);
  const LogIndex earlier = record.installing.index;
  if (earlier > record.base.index && group->applied() >= earlier) record.base = record.installing;
  record.installing = {snapshot.index, snapshot.term, snapshot.configuration};
  TUSK_CO_TRY(co_await SaveRecord());
  SnapshotFile file{snapshot.index, snapshot.path};
  TUSK_CO_TRY(co_await state->InstallSnapshot(std::move(file)));
  LOG(INFO) << "the state is now the leader's snapshot of entry " << snapshot.index;
  co_return OkStatus();
}

// Records the position before the entries that the state has released, and then drops those that no standby needs.
Task<void> MasterGroup::Impl::CompactLog() {
  if (compacting || !replaced.ok()) co_return;
  compacting = true;
  const raft::Raft& core = group->core();
  const MemberRecord before = record;
  if (record.installing.index != 0 && log->first_index() > record.installing.index) {
    if (record.installing.index > record.base.index) record.base = record.installing;
    record.installing = {};
  }
  const LogIndex released = std::min({std::max<LogIndex>(released_before, 1) - 1, group->applied(), core.commit()});
  if (released > record.base.index && released <= log->durable_index() && core.Knows(released)) {
    record.base = {released, core.TermAt(released), core.ConfigurationAt(released)};
  }
  const LogIndex keep_from = std::min(record.base.index, released) + 1;
  if (record != before) record_saved = false;
  if (!record_saved) {
    const Status saved = co_await SaveRecord();
    record_saved = saved.ok();
    LOG_IF_EVERY_N(WARNING, !saved.ok(), 60) << "the log is not compacted: " << saved;
  }
  const LogIndex needed = group->FirstNeeded(keep_from, keep_from - std::min(keep_from, kMaxEntriesKeptForStandby));
  if (record_saved && replaced.ok() && needed > std::max(dropped_before, log->first_index())) {
    dropped_before = needed;
    group->DropLogBefore(needed);
  }
  compacting = false;
}

}  // namespace tusk::coordination
