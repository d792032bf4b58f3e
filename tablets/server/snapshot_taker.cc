#include "tablets/server/snapshot_taker.h"

#include <glog/logging.h>

#include <algorithm>
#include <set>
#include <thread>

#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "tablets/catalog/snapshot_lease.h"

namespace tusk::tablets {
namespace {

constexpr std::chrono::seconds kMaxTakeTime{30}, kMinSnapshotLease{1}, kMaxSnapshotLease{3600};
// The lease of a snapshot that is being taken.
constexpr std::chrono::milliseconds kTakerLease{120'000};
// Each one keeps a checkpoint for each tablet in the memory of the coordinators.
constexpr size_t kMaxSnapshots = 256;

wire::TakeSnapshotReply DescribeSnapshot(const std::string& snapshot, const wire::SnapshotLayout& layout,
                                         const std::vector<std::string>& tables) {
  wire::TakeSnapshotReply reply;
  reply.set_snapshot(snapshot);
  for (const std::string& id : tables) {
    *reply.add_tables()->mutable_tablets() = std::ranges::find(layout.tables(), id, &wire::SnapshotTable::id)->tablets();
  }
  return reply;
}

}  // namespace

Result<wire::TakeSnapshotReply> SnapshotTaker::Take(const std::vector<std::string>& tables, std::chrono::milliseconds lease,
                                                    const IsCancelled& is_cancelled) {
  if (lease < kMinSnapshotLease || lease > kMaxSnapshotLease) {
    return InvalidArgument("the lease of a snapshot is " + std::to_string(lease.count()) + " ms; give from 1 second to 1 hour");
  }
  TUSK_TRY(CheckRoom());
  const TimePoint deadline = context_.Now() + kMaxTakeTime;
  rpc::Backoff backoff(std::chrono::milliseconds(2), std::chrono::milliseconds(100),
                       /*seed=*/deadline.time_since_epoch().count());
  for (;;) {
    Result<Plan> plan = MakePlan(tables);
    const Status taken = plan.ok() ? Attempt(*plan, lease) : plan.status();
    if (taken.ok()) return DescribeSnapshot(plan->snapshot, plan->layout, tables);
    if (!IsRetryable(taken.code()) && taken.code() != Code::kAborted) return taken.WithContext("cannot take a snapshot");
    if (context_.Now() >= deadline || is_cancelled()) return Unavailable("cannot take a snapshot: " + taken.message());
    std::this_thread::sleep_for(backoff.Next());
  }
}

Status SnapshotTaker::CheckRoom() {
  TUSK_ASSIGN(std::vector<std::string> all, snapshots_.List());
  if (all.size() < kMaxSnapshots) return OkStatus();
  TUSK_TRY(leases_.RemoveEnded());
  TUSK_ASSIGN(all, snapshots_.List());
  if (all.size() < kMaxSnapshots) return OkStatus();
  return ResourceExhausted("the cluster has " + std::to_string(kMaxSnapshots) +
                           " snapshots of sorted tables, which is the limit; try again when a query or job has ended");
}

Result<SnapshotTaker::Plan> SnapshotTaker::MakePlan(const std::vector<std::string>& tables) {
  Plan plan;
  TUSK_ASSIGN(plan.view, context_.follower.Refresh());
  std::map<std::string, const TabletEntry*> tablets;
  for (const std::string& id : std::set(tables.begin(), tables.end())) {
    const std::shared_ptr<const Table> table = plan.view->TableById(id);
    if (table == nullptr) return NotFound("the table has just been deleted");
    if (!plan.view->IsComplete(id)) return Aborted("a tablet is being split");
    wire::SnapshotTable& planned = *plan.layout.add_tables();
    planned.set_id(id);
    *planned.mutable_schema() = table->record();
    for (const auto& [start, tablet] : plan.view->TabletsOf(id)) {
      const auto owner = plan.view->servers().find(tablet->record.owner());
      if (owner == plan.view->servers().end()) {
        return Aborted("no server has the tablet of " + table->name() + " from row " + QuoteKey(start));
      }
      wire::SnapshotTablet& part = *planned.add_tablets();
      part.set_id(tablet->id);
      part.set_address(owner->second.address());
      tablet->range.CopyTo(part.mutable_range());
      tablets[tablet->id] = tablet.get();
    }
  }
  for (const auto& [id, tablet] : tablets) {
    wire::SnapshotStep& step = plan.steps[tablet->record.owner()];
    step.set_snapshot(plan.snapshot);
    wire::SnapshotStep::Part& part = *step.add_parts();
    part.set_tablet(id);
    tablet->range.CopyTo(part.mutable_range());
  }
  return plan;
}

Status SnapshotTaker::Attempt(Plan& plan, std::chrono::milliseconds lease) {
  TUSK_TRY(AskAll(plan, wire::SnapshotStep::FLUSH));
  const ExpiryClock& clock = context_.resources.expiry_clock;
  wire::SnapshotLease record;
  for (const wire::SnapshotTable& table : plan.layout.tables()) record.add_tables(table.id());
  record.set_taker(context_.id());
  record.set_duration_ms(lease.count());
  record.set_end_ms(clock.LatestMillis() + kTakerLease.count());
  TUSK_TRY(snapshots_.Begin(plan.snapshot, record));
  Status taken = Cut(plan);
  if (taken.ok()) taken = CheckSchemas(plan);
  if (taken.ok()) {
    // This is no earlier than any compaction of the files, so the cells that those have reclaimed count as expired.
    plan.layout.set_time_us(context_.resources.clock.WallMillis() * 1000);
    record.clear_taker();
    record.clear_end_ms();
    Extend(&record, clock.LatestMillis());
    taken = snapshots_.Complete(plan.snapshot, record, plan.layout);
  }
  if (taken.ok()) return taken;
  const Status removed = leases_.Release(plan.snapshot);
  LOG_IF(WARNING, !removed.ok()) << "the incomplete snapshot " << plan.snapshot << " stays until its lease ends: " << removed;
  return taken.code() == Code::kNotFound ? Aborted("the snapshot was given up") : taken;
}

Status SnapshotTaker::Cut(const Plan& plan) {
  for (const auto& [server, step] : plan.steps) {
    const Status held = Ask(server, step, wire::SnapshotStep::HOLD);
    if (held.ok()) continue;
    // The holds of a server that does not hear this end by themselves.
    static_cast<void>(AskAll(plan, wire::SnapshotStep::ABORT));
    return held;
  }
  return AskAll(plan, wire::SnapshotStep::CAPTURE);
}

// With an older schema, reads would show the rest of a family of which a compaction has reclaimed a part.
Status SnapshotTaker::CheckSchemas(const Plan& plan) {
  TUSK_ASSIGN(const auto now, context_.follower.Refresh());
  for (const wire::SnapshotTable& table : plan.layout.tables()) {
    if (now->TableById(table.id()) != plan.view->TableById(table.id())) return Aborted("the table's families are being changed");
  }
  return OkStatus();
}

Status SnapshotTaker::AskAll(const Plan& plan, wire::SnapshotStep::Kind kind) {
  std::vector<Status> results(plan.steps.size());
  std::vector<std::jthread> calls;
  for (const auto& step : plan.steps) {
    calls.emplace_back([this, &step, kind, &result = results[calls.size()]] { result = Ask(step.first, step.second, kind); });
  }
  calls.clear();
  for (const Status& result : results) TUSK_TRY(result);
  return OkStatus();
}

Status SnapshotTaker::Ask(const std::string& server, wire::SnapshotStep step, wire::SnapshotStep::Kind kind) {
  step.set_kind(kind);
  return server == context_.id() ? participant_.Execute(step) : peers_.StepSnapshot(server, step);
}

}  // namespace tusk::tablets
