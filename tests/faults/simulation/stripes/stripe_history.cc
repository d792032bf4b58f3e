#include "tests/faults/simulation/stripes/stripe_history.h"

#include <glog/logging.h>

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "tests/faults/simulation/kernel/network.h"
#include "tests/faults/simulation/kernel/simulated_time.h"
#include "tests/faults/simulation/stored_replicas.h"
#include "tests/faults/simulation/stripes/disk_audit.h"
#include "tests/faults/simulation/stripes/safety_oracle.h"

namespace tusk::sim {
namespace {

constexpr Nanos kLongestStripeHealing = 90 * kSecond;
constexpr Nanos kLongestHistory = 600 * kSecond;
// It outlasts any history, and with a clock's usual error it does not reach the midnight at which the trash gets a checkpoint.
constexpr Nanos kFastClockLead = 900 * kSecond;
constexpr Nanos kStripeTimerSlack = 55 * kMilli;

void SpawnDetached(int node, const std::string& name, std::function<void()> work) {
  Scheduler::Get().Spawn(node, name, std::move(work))->detached = true;
}

}  // namespace

StripeHistory::StripeHistory(uint64_t seed)
    : plan_(DrawStripePlan(seed)),
      random_(seed * 0x9E3779B97F4A7C15 + 3),
      cluster_(plan_, random_, [this](const std::string& broken) { Fail(broken); }),
      losses_(plan_, cluster_, random_) {
  DrawClockOffsets(seed, StripeCluster::kAuditor);
}

void StripeHistory::Fail(const std::string& broken) {
  if (!is_over_) failure_ = doing_ + ": " + broken;
  is_over_ = true;
  Scheduler::Get().Wake(&is_over_);
}

void StripeHistory::Pause(uint64_t most_heartbeats) {
  Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(most_heartbeats * static_cast<uint64_t>(plan_.heartbeat))));
}

std::string StripeHistory::Run() {
  LOG(INFO) << "simulation: " << plan_.Describe();
  // Idle daemons wake up less often if their timers are late. Some runs have exact ones.
  if (!random_.OneIn(8)) Scheduler::Get().timer_slack = kStripeTimerSlack;
  Network::Get().link.delay = static_cast<Nanos>(20 * kMicro + random_.Below(kMilli));
  Network::Get().link.jitter = static_cast<Nanos>(random_.Below(4 * kMilli));
  if (random_.OneIn(4)) Network::Get().short_write_one_in = 4;
  SpawnDetached(StripeCluster::kAuditor, "auditor", [this] {
    if (const Status kept = Drive(); !kept.ok()) Fail(kept.message());
    is_over_ = true;
    Scheduler::Get().Wake(&is_over_);
  });
  const Nanos end = Scheduler::Get().now() + kLongestHistory;
  while (!is_over_) {
    if (const Status kept = losses_.CheckNothingElseIsLost(owed_); !kept.ok()) Fail(kept.message());
    if (Scheduler::Get().now() > end) Fail("it never ends");
    Scheduler::Get().Block(&is_over_, Scheduler::Get().now() + plan_.heartbeat);
  }
  return failure_;
}

Status StripeHistory::Drive() {
  TUSK_TRY(Prepare());
  if (random_.OneIn(4)) RewriteBeforeCommit();
  for (int round = 1; round <= plan_.rounds; ++round) {
    const bool is_outage = round > 1 && random_.OneIn(2);
    doing_ = "in round " + std::to_string(round);
    if (round == plan_.round_after_fast_clock) TUSK_TRY(SetClockAheadOnce());
    if (round > 1) losses_.BeginRound(is_outage);
    if (is_outage) TUSK_TRY(Outage());
    TUSK_TRY(Round([this] { return WorkAWhile(); }, random_.Below(7)));
  }
  const bool is_outage = random_.OneIn(2);
  doing_ = "before the end";
  losses_.BeginRound(is_outage);
  TUSK_TRY(is_outage ? Outage() : ReadEverything());
  const bool deletes = random_.OneIn(2);
  doing_ = deletes ? "after all was deleted" : "after all policies were removed";
  const auto end = [this, deletes] { return deletes ? workload_->DeleteEverything() : workload_->RemoveAllPolicies(); };
  return Round(end, random_.Below(4));
}

Status StripeHistory::Prepare() {
  doing_ = "at the start";
  cluster_.EndFaults();
  fs_ = cluster_.Connect();
  admin_ = cluster_.ConnectAdmin();
  TUSK_TRY(AwaitHealing());
  losses_.BeginRound(false);
  StartWorker([this] {
    workload_ = std::make_unique<StripeWorkload>(plan_, cluster_.Connect(), owed_, losses_, random_());
    return workload_->Prepare();
  });
  AwaitWorker();
  return OkStatus();
}

// Random faults hardly ever change a block between the verification of its stripe and the commit. So the NameNodes hear some
// DataNodes late, from about the time at which the first stripes are verified, and the worker changes files meanwhile.
void StripeHistory::RewriteBeforeCommit() {
  for (int i = 0; i < 20; ++i) {
    Scheduler::Get().Sleep(20 * kMilli);
    if (const auto report = admin_->Report(); report.ok() && report->erasure.encoding > 0) break;
  }
  Scheduler::Get().Sleep(static_cast<Nanos>(60 * kMilli + random_.Below(100 * kMilli)));
  LOG(INFO) << "simulation: the NameNodes hear some DataNodes late";
  for (const int node : cluster_.Present()) {
    if (random_.OneIn(2)) continue;
    for (int i = 0; i < plan_.namenodes; ++i) Network::Get().Block(node, kFirstNameNodeMachine + i, true);
  }
  StartWorker([this] { return workload_->RewriteSome(); });
  Scheduler::Get().Sleep(2 * plan_.heartbeat);
  Network::Get().HealAll();
  AwaitWorker();
}

// A change leaves the wrong time in the namespace.
Status StripeHistory::SetClockAheadOnce() {
  const int leader = cluster_.Leader().node();
  LOG(INFO) << "simulation: the clock of node " << leader << " is ahead for a moment";
  const Nanos usual = ClockOffset(leader);
  SetClockOffset(leader, usual + kFastClockLead);
  const Status changed = fs_->Mkdirs("/meanwhile");
  SetClockOffset(leader, usual);
  return changed;
}

Status StripeHistory::Outage() {
  losses_.StrikeAll();
  if (random_.OneIn(4)) {
    Machine& leader = cluster_.Leader();
    LOG(INFO) << "simulation: " << leader.name() << " restarts during the outage";
    leader.PowerCut(random_.OneIn(2));
    leader.Boot();
  }
  const Status read = ReadEverything();
  const Status kept = read.ok() ? WatchReportedSafety() : read;
  return kept.ok() ? kept : Internal("during an outage, " + kept.message());
}

Status StripeHistory::WatchReportedSafety() {
  for (uint64_t looks = 1 + random_.Below(3); looks > 0; Pause(2)) {
    TUSK_ASSIGN(const bool has_compared, CheckReportedSafety(plan_, cluster_, owed_, *fs_, *admin_));
    if (has_compared) --looks;
  }
  return OkStatus();
}

Status StripeHistory::Round(std::function<Status()> work, uint64_t faults) {
  LOG(INFO) << "simulation: a round with " << faults << " faults begins";
  has_faults_ = true;
  StartWorker(std::move(work));
  SpawnDetached(StripeCluster::kWorker, "reader", [this, seed = random_()] { ReadAmidFaults(Random(seed)); });
  if (plan_.run.has_operator) StartOperator();
  for (; faults > 0; --faults) Strike();
  Pause(plan_.run.has_operator ? 8 : 4);
  has_faults_ = false;
  cluster_.MachineOf(StripeCluster::kOperator).Kill();
  LOG(INFO) << "simulation: the faults end";
  cluster_.EndFaults();
  losses_.EndRound();
  AwaitWorker();
  return AwaitHealing();
}

Status StripeHistory::WorkAWhile() {
  Pause(2);
  for (uint64_t steps = random_.Below(9); steps > 0 && has_faults_; --steps) {
    if (random_.OneIn(2)) Pause(2);
    TUSK_TRY(workload_->Step());
  }
  return OkStatus();
}

void StripeHistory::StartWorker(std::function<Status()> work) {
  is_working_ = true;
  SpawnDetached(StripeCluster::kWorker, "worker", [this, work = std::move(work)] {
    if (const Status done = work(); !done.ok()) Fail("an operation has failed: " + done.ToString());
    is_working_ = false;
    Scheduler::Get().Wake(&is_working_);
  });
}

void StripeHistory::AwaitWorker() {
  while (is_working_) Scheduler::Get().Block(&is_working_);
}

// More nodes may be down than a stripe tolerates, so a read may fail. But it may never give wrong bytes.
void StripeHistory::ReadAmidFaults(Random random) {
  for (Pause(2); has_faults_; Pause(3)) {
    if (owed_.files.empty()) continue;
    const auto [path, file] = *std::next(owed_.files.begin(), static_cast<long>(random.Below(owed_.files.size())));
    // A file's checksum is computed from the stored ones of its chunks, which may have rotted.
    const ReadKind kind =
        OneOf(random, {ReadKind::kWhole, ReadKind::kRanges, plan_.has_rot ? ReadKind::kWhole : ReadKind::kChecksum});
    const ReadOutcome outcome = ReadAndCompare(workload_->fs(), path, *file.bytes, kind, random);
    const auto now = owed_.files.find(path);
    if (outcome.is_wrong && now != owed_.files.end() && now->second.bytes == file.bytes) Fail(outcome.status.message());
  }
}

// Each of the two threads has its own half of the nodes, so that two can leave service at a time.
void StripeHistory::StartOperator() {
  const auto wipe = [this](dfs::DataNodeId id) {
    const auto started = std::ranges::find(cluster_.identities(), id, [](const auto& entry) { return entry.second; });
    if (started == cluster_.identities().end()) return false;
    cluster_.Wipe(started->first);
    return true;
  };
  for (uint64_t half = 0; half < 2; ++half) {
    SpawnDetached(StripeCluster::kOperator, "operator", [this, wipe, half, seed = random_()] {
      operator_.Work(*cluster_.ConnectAdmin(), Random(seed), plan_.heartbeat / 2, wipe,
                     [half](const dfs::DataNodeInfo& node) { return node.id.value() % 2 == half; });
    });
  }
}

// The steps of encoding and repair take milliseconds, so most faults wait for a change of a disk instead of a random time.
void StripeHistory::Strike() {
  Machine* busy = nullptr;
  if (random_.OneIn(4)) {
    Pause(3);
  } else {
    busy = cluster_.AwaitDiskChange(3 * plan_.heartbeat);
    if (random_.OneIn(2)) Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(OneOf(random_, {20, 150}) * kMilli)));
  }
  if (random_.OneIn(2) && losses_.StrikeNext()) return;
  if (busy == nullptr || random_.OneIn(3)) return cluster_.nemesis().Strike();
  cluster_.nemesis().StrikeAt(random_.OneIn(4) ? cluster_.Leader() : *busy);
}

// What a crash has left of a copy is deleted at the node's next full report, which is hours away.
void StripeHistory::AskForFullReports() {
  for (const auto& [node, id] : std::map(cluster_.identities())) {
    if (UnfinishedReplicasOf(node, plan_.run).empty()) continue;
    admin_->TellNode(std::to_string(id.value()), dfs::Admin::NodeTask::kReportAll).status().ok();
  }
}

Status StripeHistory::CheckHealed() {
  TUSK_ASSIGN(const dfs::ClusterReport report, admin_->Report());
  operator_.Recommission(*admin_, report);
  TUSK_TRY(CheckReportIsCalm(report, cluster_));
  AskForFullReports();
  const std::string rot = cluster_.nemesis().bit_rot().Remaining();
  if (!rot.empty()) return Internal(rot);
  TUSK_TRY(AuditDisks(plan_, cluster_, owed_, report.erasure, *fs_, *admin_));
  cluster_.nemesis().bit_rot().Forget();
  audited_stripes_ += report.erasure.stripes;
  return OkStatus();
}

Status StripeHistory::AwaitHealing() {
  const Nanos begin = Scheduler::Get().now();
  for (;;) {
    const Status healed = CheckHealed();
    LOG(INFO) << "simulation: the audit says " << healed;
    const Nanos waited = Scheduler::Get().now() - begin;
    if (healed.ok() || waited > kLongestStripeHealing) return healed;
    Scheduler::Get().Sleep(std::max(plan_.heartbeat, waited / 8));
  }
}

Status StripeHistory::ReadEverything() {
  LOG(INFO) << "simulation: reads everything";
  Status first_error;
  size_t reading = owed_.files.size();
  for (const auto& entry : owed_.files) {
    SpawnDetached(StripeCluster::kAuditor, "reader", [&, file = &entry] {
      const ReadKind also = random_.OneIn(2) ? ReadKind::kChecksum : ReadKind::kRanges;
      for (const ReadKind kind : {also, ReadKind::kWhole}) {
        if (kind != ReadKind::kWhole && random_.OneIn(2)) continue;
        const Status read = ReadAndCompare(*fs_, file->first, *file->second.bytes, kind, random_).status;
        if (!read.ok() && first_error.ok()) first_error = Internal("a read has failed: " + read.ToString());
      }
      if (--reading == 0) Scheduler::Get().Wake(&reading);
    });
  }
  while (reading > 0) Scheduler::Get().Block(&reading);
  return first_error;
}

}  // namespace tusk::sim
