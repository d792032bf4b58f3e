// What holds between any two calls of a Scheduler.
#include "common/base/invariants.h"

#include <set>

#include "common/base/try.h"
#include "workflow/core/scheduler_impl.h"
#include "workflow/core/step_rules.h"

namespace tusk::flow {
namespace {

bool IsInIndexOfState(const LiveFlow& live, const Run& run) {
  switch (run.state) {
    case RunState::kWaiting: return live.waiting.contains(run.time_s);
    case RunState::kQueued: return (run.cause == RunCause::kBackfill ? live.queued_backfills : live.queued).contains(run.time_s);
    case RunState::kRunning: return live.running.contains(run.time_s);
    default: return live.ended.contains({run.ended_ms, run.time_s});
  }
}

Status CheckRunInvariants(const LiveFlow& live, const Run& run, uint64_t last_id, std::set<uint64_t>* attempt_ids) {
  Invariants check("run " + std::to_string(run.number) + " of the flow " + live.name);
  const bool is_running = run.state == RunState::kRunning;
  check.Require(IsInIndexOfState(live, run), "a run is in the index of its state");
  check.Require(is_running || !run.ending, "only a running run is ending");
  check.Require(HasEnded(run.state) || live.record->sources.contains(run.revision), "an open run has its source");
  TUSK_TRY(check.status());
  for (size_t index = 0; index < run.steps.size(); ++index) {
    const StepRun& step = run.steps[index];
    for (const Attempt& attempt : step.attempts) {
      const bool is_new = attempt_ids->insert(attempt.id).second;
      check.Require(is_new && attempt.id <= last_id, "an attempt's id is never used again");
    }
    if (step.state == StepState::kPending || HasEnded(step.state)) continue;
    check.Require(is_running, "only a running run has active steps");
    check.Require(step.tries > 0 && !step.attempts.empty() && step.commit_id != 0,
                  "an active step has an attempt and a commit id");
    check.Require(!step.kept, "a kept step is not executed");
    if (!is_running || live.stand_ins.contains(run.time_s)) continue;
    const Step& definition = live.RevisionOf(run).flow->steps.at(index);
    check.Require(ReadinessOf(definition, run).kind == Readiness::Kind::kReady, "a step starts after those that it needs");
    check.Require(step.tries - 1 <= definition.retries, "a step has no more retries than its definition allows");
  }
  return check.status();
}

Status CheckFlowInvariants(const LiveFlow& live, uint64_t last_id, std::set<uint64_t>* attempt_ids) {
  const FlowRecord& record = *live.record;
  Invariants check("the flow " + live.name);
  const size_t indexed =
      live.waiting.size() + live.queued.size() + live.queued_backfills.size() + live.running.size() + live.ended.size();
  check.Require(indexed == record.runs.size(), "each run is in exactly one index");
  uint64_t known_runs = record.runs.size();
  for (const uint64_t forgotten : record.forgotten) known_runs += forgotten;
  check.Require(known_runs == record.runs_made, "each run is remembered or counted as forgotten");
  check.Require(record.sources.contains(record.revision), "the current source is kept");
  check.Require(!live.next_time_s || *live.next_time_s > record.scheduled_until_s, "the schedule makes no run twice");
  check.Require(!live.next_time_s || !record.schedule_killed, "a killed schedule has no next run");
  TUSK_TRY(check.status());
  for (const auto& [time_s, run] : record.runs) TUSK_TRY(CheckRunInvariants(live, run, last_id, attempt_ids));
  return OkStatus();
}

}  // namespace

Status Scheduler::CheckInvariants() const {
  const Impl& self = *impl_;
  std::set<uint64_t> attempt_ids;
  std::set<std::pair<int64_t, std::string>> wakes, finished;
  for (const auto& [name, live] : self.flows) {
    TUSK_TRY(CheckFlowInvariants(live, self.state.last_id, &attempt_ids));
    if (live.wake_ms) wakes.emplace(*live.wake_ms, name);
    if (live.finished_ms) finished.emplace(*live.finished_ms, name);
  }
  Invariants check("the scheduler");
  check.Require(self.flows.size() == self.state.flows.size(), "each stored flow is indexed");
  check.Require(wakes == self.wakes, "the timers are those of the flows");
  check.Require(finished == self.finished_temporaries, "exactly the finished temporary flows may be forgotten");
  return check.status();
}

}  // namespace tusk::flow
