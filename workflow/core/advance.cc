// What follows from the state and the time: runs are made, expire, start and end, and steps get their orders.
#include <algorithm>

#include "workflow/core/scheduler_impl.h"
#include "workflow/core/step_rules.h"

namespace tusk::flow {
namespace {

constexpr size_t kRunsPerAdvance = 1000;
// The schedule makes up missed runs only as fast as they are executed.
constexpr size_t kMaxQueuedRuns = 1000;
constexpr size_t kRememberedAttempts = 10;
constexpr size_t kRememberedTemporaries = 1000;
constexpr int64_t kOnTimeToleranceSeconds = 60;

void KeepEarlier(std::optional<int64_t>* earliest, std::optional<int64_t> other) {
  if (other && (!*earliest || *other < **earliest)) *earliest = other;
}

// Returns when a run that has not started is skipped.
std::optional<int64_t> SkipAtMs(const Flow& flow, const Run& run) {
  if (run.cause != RunCause::kSchedule || run.reruns > 0) return std::nullopt;
  if (flow.options.order == RunOrder::kOnTime) return (run.time_s + kOnTimeToleranceSeconds) * 1000;
  if (flow.options.order != RunOrder::kLastOnly) return std::nullopt;
  const auto next_s = flow.NextTime(run.time_s);
  return next_s ? std::optional(*next_s * 1000) : std::nullopt;
}

std::string SkipReason(const Flow& flow) {
  return flow.options.order == RunOrder::kOnTime ? "it could not start on time" : "the next run was due before it could start";
}

bool ScheduleHasRoom(const LiveFlow& live) {
  const auto is_scheduled = [&](const auto& entry) { return live.record->runs.at(entry.first).cause == RunCause::kSchedule; };
  const uint32_t throttle = live.flow()->options.throttle;
  return live.queued.size() < kMaxQueuedRuns &&
         (live.waiting.size() < throttle || std::count_if(live.waiting.begin(), live.waiting.end(), is_scheduled) < throttle);
}

// Skips or stops a step of a run that is ending.
void AbandonStep(StepRun& step) {
  if (step.state == StepState::kPending) {
    step.state = StepState::kSkipped;
    if (!step.kept) step.result = {.state = StepState::kSkipped, .message = "the run ended first"};
  } else if (step.state == StepState::kRetrying) {
    step.state = StepState::kFailed;
  } else if (step.state == StepState::kRunning) {
    step.state = StepState::kStopping;
  }
}

}  // namespace

// Ids follow the clock, so that a scheduler with a new directory does not use an earlier one's.
uint64_t Scheduler::Impl::NewId(int64_t now_ms) {
  return state.last_id = std::max(state.last_id + 1, static_cast<uint64_t>(std::max<int64_t>(now_ms, 0)) * 1000);
}

void Scheduler::Impl::Wake(LiveFlow& live, std::optional<int64_t> at_ms) {
  if (live.wake_ms == at_ms) return;
  if (live.wake_ms) wakes.erase({*live.wake_ms, live.name});
  live.wake_ms = at_ms;
  if (at_ms) wakes.emplace(*at_ms, live.name);
}

FlowChanges& Scheduler::Impl::Change(LiveFlow& live) {
  Wake(live, 0);
  return changes[live.name];
}

void Scheduler::Impl::Index(LiveFlow& live, const Run& run) {
  switch (run.state) {
    case RunState::kWaiting: live.waiting[run.time_s]; break;
    case RunState::kQueued: (run.cause == RunCause::kBackfill ? live.queued_backfills : live.queued).insert(run.time_s); break;
    case RunState::kRunning: live.running.insert(run.time_s); break;
    default: live.ended.emplace(run.ended_ms, run.time_s);
  }
}

void Scheduler::Impl::SetState(LiveFlow& live, Run& run, RunState to) {
  if (const auto watch = live.waiting.extract(run.time_s); watch && watch.mapped().id != 0)
    orders.push_back({.kind = Order::Kind::kUnwatch, .key = {live.name, run.time_s}, .id = watch.mapped().id});
  live.queued.erase(run.time_s);
  live.queued_backfills.erase(run.time_s);
  live.running.erase(run.time_s);
  live.ended.erase({run.ended_ms, run.time_s});
  run.state = to;
  Index(live, run);
  Change(live).runs.insert(run.time_s);
}

void Scheduler::Impl::EndRun(LiveFlow& live, Run& run, RunState to, std::string message, int64_t now_ms) {
  run.ended_ms = now_ms;
  run.ending.reset();
  run.message = std::move(message);
  SetState(live, run, to);
}

Run& Scheduler::Impl::MakeRun(LiveFlow& live, int64_t time_s, RunCause cause, Properties properties, int64_t now_ms) {
  FlowRecord& record = *live.record;
  Run& run = record.runs[time_s];
  run = {.time_s = time_s,
         .number = ++record.runs_made,
         .cause = cause,
         .revision = record.revision,
         .properties = std::move(properties),
         .created_ms = now_ms};
  Change(live).header = true;
  SetState(live, run, live.flow()->options.has_inputs ? RunState::kWaiting : RunState::kQueued);
  return run;
}

void Scheduler::Impl::FindNextTime(LiveFlow& live) {
  live.next_time_s.reset();
  if (live.flow() == nullptr || live.record->schedule_killed) return;
  const FlowOptions& options = live.flow()->options;
  const int64_t until_s = live.record->scheduled_until_s;
  auto next_s = live.flow()->NextTime(options.start_s ? std::max(until_s, *options.start_s - 1) : until_s);
  while (next_s && live.EarlierOverlap(*next_s) == Overlap::kWhole) next_s = live.flow()->NextTime(*next_s);
  if (next_s && *next_s > until_s && *next_s < options.end_s) live.next_time_s = next_s;
}

void Scheduler::Impl::MakeDueRuns(LiveFlow& live, int64_t now_ms, size_t* budget) {
  const Flow& flow = *live.flow();
  for (; live.next_time_s && *live.next_time_s * 1000 <= now_ms && *budget > 0 && ScheduleHasRoom(live); --*budget) {
    const int64_t time_s = *live.next_time_s;
    live.record->scheduled_until_s = time_s;
    Change(live).header = true;
    FindNextTime(live);
    if (live.record->runs.contains(time_s)) continue;
    Run& run = MakeRun(live, time_s, RunCause::kSchedule, {}, now_ms);
    const std::optional<int64_t>& late_after_ms = flow.options.late_after_ms;
    run.late_at_ms = late_after_ms ? time_s * 1000 + *late_after_ms : flow.NextTime(time_s).value_or(0) * 1000;
    if (const auto skip_ms = SkipAtMs(flow, run); skip_ms && *skip_ms <= now_ms) {
      EndRun(live, run, RunState::kSkipped, SkipReason(flow), now_ms);
    } else if (live.EarlierOverlap(time_s) == Overlap::kPart) {
      EndRun(live, run, RunState::kSkipped, "a part of its period has run under an earlier schedule; rerun executes it anyway",
             now_ms);
    }
  }
}

// Returns when the next run expires.
std::optional<int64_t> Scheduler::Impl::ExpireRuns(LiveFlow& live, int64_t now_ms) {
  const Flow& flow = *live.flow();
  const bool skips = flow.options.order == RunOrder::kLastOnly || flow.options.order == RunOrder::kOnTime;
  if (!skips && !flow.options.wait_timeout_ms) return std::nullopt;
  std::vector<int64_t> times;
  for (const auto& [time_s, watch] : live.waiting) times.push_back(time_s);
  if (skips) times.insert(times.end(), live.queued.begin(), live.queued.end());

  std::optional<int64_t> next_ms;
  for (const int64_t time_s : times) {
    Run& run = live.record->runs.at(time_s);
    const std::optional<int64_t> skip_ms = SkipAtMs(flow, run);
    std::optional<int64_t> timeout_ms;
    const auto watch = live.waiting.find(time_s);
    if (flow.options.wait_timeout_ms && watch != live.waiting.end() && watch->second.missing)
      timeout_ms = run.created_ms + *flow.options.wait_timeout_ms;
    if (skip_ms && *skip_ms <= now_ms) {
      EndRun(live, run, RunState::kSkipped, SkipReason(flow), now_ms);
    } else if (timeout_ms && *timeout_ms <= now_ms) {
      EndRun(live, run, RunState::kTimedOut, "its data did not arrive in time: " + watch->second.missing->front(), now_ms);
    } else {
      KeepEarlier(&next_ms, skip_ms);
      KeepEarlier(&next_ms, timeout_ms);
    }
  }
  return next_ms;
}

void Scheduler::Impl::WatchRuns(LiveFlow& live, int64_t now_ms) {
  for (auto& [time_s, watch] : live.waiting) {
    if (watch.id != 0) continue;
    watch.id = NewId(now_ms);
    orders.push_back({.kind = Order::Kind::kWatch,
                      .key = {live.name, time_s},
                      .id = watch.id,
                      .owner = live.record->owner,
                      .flow = live.flow(),
                      .run = std::make_shared<const Run>(live.record->runs.at(time_s))});
  }
}

Run* Scheduler::Impl::StartNextRun(LiveFlow& live, int64_t now_ms) {
  const Flow& flow = *live.flow();
  const std::set<int64_t>& queue = live.queued.empty() ? live.queued_backfills : live.queued;
  if (queue.empty() || live.running.size() >= flow.options.concurrency) return nullptr;
  const bool newest_first = flow.options.order == RunOrder::kNewestFirst;
  const int64_t time_s = newest_first ? *queue.rbegin() : *queue.begin();
  // Checks end in any order. A run that has not been checked yet may have its data, and must then come first.
  const auto at = live.waiting.lower_bound(time_s);
  const auto is_unchecked = [](const auto& entry) { return !entry.second.missing; };
  if (newest_first ? std::any_of(at, live.waiting.end(), is_unchecked) : std::any_of(live.waiting.begin(), at, is_unchecked))
    return nullptr;
  Run& run = live.record->runs.at(time_s);
  run.revision = live.record->revision;
  run.started_ms = now_ms;
  run.steps = StepsToStart(flow, run);
  SetState(live, run, RunState::kRunning);
  return &run;
}

// Returns when the run's next timeout or retry is due.
std::optional<int64_t> Scheduler::Impl::AdvanceRun(LiveFlow& live, Run& run, int64_t now_ms) {
  const ReadRevision& revision = live.RevisionOf(run);
  const Flow& flow = *revision.flow;
  std::optional<int64_t> next_ms;
  std::vector<size_t> ordered;
  bool all_ended = true;
  for (const size_t index : revision.sorted) {
    StepRun& step = run.steps[index];
    if (HasEnded(step.state)) continue;
    const StepState before = step.state;
    bool may_start = false;
    if (run.ending) {
      AbandonStep(step);
    } else if (step.state == StepState::kRetrying) {
      may_start = step.retry_at_ms <= now_ms;
      if (!may_start) KeepEarlier(&next_ms, step.retry_at_ms);
    } else if (step.state == StepState::kPending) {
      const Readiness readiness = ReadinessOf(flow.steps[index], run);
      if (readiness.kind == Readiness::Kind::kNever) {
        const StepRun& cause = run.steps[readiness.cause];
        step.state = StepState::kSkipped;
        if (!step.kept)
          step.result = {.state = StepState::kSkipped, .message = cause.name + " ended as " + std::string(NameOf(cause.state))};
      } else if (readiness.kind == Readiness::Kind::kReady && step.kept) {
        step.state = step.result.state;
      } else {
        may_start = readiness.kind == Readiness::Kind::kReady;
      }
    }
    if (may_start && !live.record->paused) {
      if (step.commit_id == 0) step.commit_id = NewId(now_ms);
      if (step.attempts.size() >= kRememberedAttempts) step.attempts.erase(step.attempts.begin());
      step.attempts.push_back({.id = NewId(now_ms), .started_ms = now_ms});
      step.state = StepState::kRunning;
      ++step.tries;
    }
    if (step.state == StepState::kRunning && flow.steps[index].timeout_ms > 0) {
      const int64_t deadline_ms = step.attempts.back().started_ms + flow.steps[index].timeout_ms;
      if (deadline_ms <= now_ms) step.state = StepState::kStopping;
      if (deadline_ms > now_ms) KeepEarlier(&next_ms, deadline_ms);
    }
    if (step.state != before) Change(live).steps.emplace(run.time_s, index);
    const bool is_active = step.state == StepState::kRunning || step.state == StepState::kStopping;
    if (is_active && (step.state != before || live.repeats_orders)) ordered.push_back(index);
    all_ended = all_ended && HasEnded(step.state);
  }

  const auto copy = ordered.empty() ? nullptr : std::make_shared<const Run>(run);
  for (const size_t index : ordered) {
    const StepRun& step = run.steps[index];
    orders.push_back({.kind = step.state == StepState::kRunning ? Order::Kind::kStart : Order::Kind::kStop,
                      .key = {live.name, run.time_s},
                      .id = step.attempts.back().id,
                      .owner = live.record->owner,
                      .flow = revision.flow,
                      .run = copy,
                      .step = index,
                      .umask = revision.umask});
  }
  if (!all_ended) return next_ms;
  if (run.ending) {
    EndRun(live, run, *run.ending, run.message, now_ms);
    live.stand_ins.erase(run.time_s);
  } else if (const StepRun* const failed = FindFailure(flow, run)) {
    EndRun(live, run, RunState::kFailed, "the step " + failed->name + " failed: " + failed->result.message, now_ms);
  } else {
    EndRun(live, run, RunState::kSucceeded, "", now_ms);
  }
  return std::nullopt;
}

// Drops the sources that no run executes, and the runs that ended longest ago.
void Scheduler::Impl::Forget(LiveFlow& live) {
  FlowRecord& record = *live.record;
  for (auto source = record.sources.begin(); source != record.sources.end();) {
    const uint64_t revision = (source++)->first;
    const auto executes = [&](int64_t time_s) { return record.runs.at(time_s).revision == revision; };
    if (revision == record.revision || std::any_of(live.running.begin(), live.running.end(), executes)) continue;
    record.sources.erase(revision);
    live.revisions.erase(revision);
    Change(live).sources.insert(revision);
  }
  if (live.flow() == nullptr) return;
  size_t excess = live.ended.size() - std::min<size_t>(live.ended.size(), live.flow()->options.history);
  for (auto oldest = live.ended.begin(); excess > 0; --excess) {
    const int64_t time_s = oldest->second;
    // Without this record, the schedule would make the run a second time.
    if (live.next_time_s && time_s >= *live.next_time_s && IsScheduledAt(*live.flow(), time_s)) {
      ++oldest;
      continue;
    }
    TimeSpan& span = record.forgotten_times;
    span = span.begin_s == span.end_s ? TimeSpan{time_s, time_s + 1}
                                      : TimeSpan{std::min(span.begin_s, time_s), std::max(span.end_s, time_s + 1)};
    ++record.forgotten[static_cast<size_t>(record.runs.at(time_s).state)];
    record.runs.erase(time_s);
    oldest = live.ended.erase(oldest);
    Change(live).header = true;
    Change(live).runs.insert(time_s);
  }
}

void Scheduler::Impl::AdvanceFlow(LiveFlow& live, int64_t now_ms, size_t* budget) {
  std::optional<int64_t> next_ms;
  for (const int64_t time_s : std::vector(live.running.begin(), live.running.end()))
    KeepEarlier(&next_ms, AdvanceRun(live, live.record->runs.at(time_s), now_ms));
  live.repeats_orders = false;
  if (live.flow() != nullptr && !live.record->paused) {
    MakeDueRuns(live, now_ms, budget);
    KeepEarlier(&next_ms, ExpireRuns(live, now_ms));
    WatchRuns(live, now_ms);
    while (Run* const run = StartNextRun(live, now_ms)) KeepEarlier(&next_ms, AdvanceRun(live, *run, now_ms));
    if (live.next_time_s && ScheduleHasRoom(live)) KeepEarlier(&next_ms, *live.next_time_s * 1000);
  }
  Forget(live);
  Wake(live, next_ms);

  if (live.finished_ms) finished_temporaries.erase({*live.finished_ms, live.name});
  live.finished_ms.reset();
  if (live.record->temporary && !live.next_time_s && live.open_runs() == 0 && !live.ended.empty()) {
    live.finished_ms = live.ended.rbegin()->first;
    finished_temporaries.emplace(*live.finished_ms, live.name);
  }
}

Output Scheduler::Advance(int64_t now_ms) {
  Impl& self = *impl_;
  std::vector<LiveFlow*> due;
  for (auto wake = self.wakes.begin(); wake != self.wakes.end() && wake->first <= now_ms; ++wake)
    due.push_back(&self.flows.at(wake->second));
  size_t budget = kRunsPerAdvance;
  for (LiveFlow* const live : due) self.AdvanceFlow(*live, now_ms, &budget);
  while (self.finished_temporaries.size() > kRememberedTemporaries)
    self.Drop(self.flows.at(self.finished_temporaries.begin()->second));

  Output output{.orders = std::exchange(self.orders, {})};
  if (!self.changes.empty() || self.written_id != self.state.last_id) output.changes = WriteChanges(self.state, self.changes);
  self.changes.clear();
  self.written_id = self.state.last_id;
  return output;
}

std::optional<int64_t> Scheduler::NextWakeMs() const {
  if (!impl_->changes.empty()) return 0;
  return impl_->wakes.empty() ? std::nullopt : std::optional(impl_->wakes.begin()->first);
}

}  // namespace tusk::flow
