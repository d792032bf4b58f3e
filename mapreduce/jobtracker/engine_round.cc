// A scheduling round: who gets the free slots, and whose task gets a second one. They go in this order to:
//   1. jobs for which room was made by preemption;
//   2. streams that have run before and lack tasks, or must leave a draining tracker;
//   3. runnable tasks, in the turns of the share tree;
//   4. reducers whose maps are not done, in the same way.
#include <algorithm>

#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/jobtracker/speculation.h"
#include "mapreduce/protocol/job_overrides.h"

namespace tusk::mr::jobtracker {
namespace {

// When only time passes, a scheduling round can do no more than end a wait for a closer slot, or for another tracker.
constexpr std::chrono::milliseconds kIdleRoundInterval{10};

}  // namespace

WaitingJob Engine::Waiting(const JobRun& run, TaskKind kind) const {
  const JobSpec& spec = run.job->spec;
  return {run.job->id, &run.pending, kind, &run.unwanted, Locality::kAny, spec.task_cpus, spec.task_memory};
}

// Delay scheduling (Zaharia et al., EuroSys 2010, section 4): a task that waits a moment for a slot beside its input beats one
// that starts at once and reads from afar. The moment counts from when a slot was first passed over, not from the last task that
// found one, or a job whose input lies on one node would keep to that node for ever.
Locality Engine::FarthestFor(const JobRun& run, TimePoint now) const {
  const bool is_urgent = run.share->rules.weight > 1 && run.share->claim(Lane::kMaps).running == 0;
  // Short tasks pass over slots more often, and long ones keep what they get.
  const bool is_behind = IsFarBehind(*run.share->parent, Lane::kMaps) || IsFarBehind(run.share->queue(), Lane::kMaps);
  if ((is_urgent || is_behind) && shares_.CountWaiting(Lane::kMaps) > 1) return Locality::kAny;
  const Duration waited = now - run.locality_since.value_or(now);
  if (waited >= 2 * options_.locality_wait) return Locality::kAny;
  return waited >= options_.locality_wait ? Locality::kRack : Locality::kNode;
}

WaitingJob Engine::WaitingAt(const JobRun& run, TaskKind kind, TimePoint now) const {
  WaitingJob waiting = Waiting(run, kind);
  if (kind == TaskKind::kMap) waiting.farthest = FarthestFor(run, now);
  const std::optional<TimePoint>& stalled = run.stalled_since[static_cast<size_t>(kind)];
  waiting.may_use_avoided = stalled && now - *stalled >= RetryPatience(run.job->failed_attempts);
  return waiting;
}

void Engine::CountStarted(JobRun& run, Lane lane, uint32_t tasks) {
  shares_.Start(*run.share, lane, tasks);
  MarkClaimsStale(run);
}

void Engine::StartStream(JobRun& run, Round& round) {
  const uint32_t tasks = run.share->claim(Lane::kMaps).waiting;
  if (tasks == 0 || !FitsQueueMaximum(*run.share, Lane::kMaps, tasks)) return;
  if (round.StartAll(Waiting(run, TaskKind::kMap))) CountStarted(run, Lane::kMaps, tasks);
}

void Engine::ServeEarmark(const Earmark& earmark, Round& round) {
  auto* found = runs_.Find(earmark.job);
  if (found == nullptr || found->share == nullptr) return;
  JobRun& run = *found;
  const Lane lane = run.LaneOf(earmark.kind);
  if (run.share->is_stream) return StartStream(run, round);
  WaitingJob waiting = Waiting(run, earmark.kind);
  waiting.may_use_avoided = true;
  for (uint32_t i = 0; i < earmark.tasks && run.share->claim(lane).waiting > 0; ++i) {
    if (!FitsQueueMaximum(*run.share, lane, 1) || !round.Start(waiting)) return;
    CountStarted(run, lane, 1);
  }
}

ShareNode* Engine::NextTurn(Lane lane) {
  for (;;) {
    ShareNode* job = shares_.Next(lane);
    if (job == nullptr || FitsQueueMaximum(*job, lane, 1)) return job;
    ShareNode& queue = job->queue();
    shares_.Skip(queue.in(lane).slots >= queue.rules.max_slots ? queue : *job, lane);
  }
}

bool Engine::ServeTurn(JobRun& run, Lane lane, Round& round, TimePoint now) {
  if (run.share->is_stream && lane == Lane::kMaps) {
    StartStream(run, round);
    shares_.Skip(*run.share, lane);
    return true;
  }
  const WaitingJob waiting = WaitingAt(run, KindOf(lane), now);
  const bool is_started = round.Start(waiting);
  const bool waits_for_locality = !is_started && round.WaitsForCloserSlot(waiting);
  if (is_started || (!waits_for_locality && (round.ReservePreemptible(waiting) || round.KeepFree(waiting)))) {
    CountStarted(run, lane, 1);
    return true;
  }
  shares_.Skip(*run.share, lane);
  return !waits_for_locality;
}

std::vector<JobRun*> Engine::ServeRunnableTasks(Round& round, TimePoint now) {
  std::vector<JobRun*> waiting_for_locality;
  for (;;) {
    const bool has_reduce_slot = round.HasFreeSlot(TaskKind::kReduce) || round.HasPreemptibleSlot();
    const ShareNode* maps = round.HasFreeSlot(TaskKind::kMap) ? NextTurn(Lane::kMaps) : nullptr;
    const ShareNode* reduces = has_reduce_slot ? NextTurn(Lane::kReduces) : nullptr;
    if (maps == nullptr && reduces == nullptr) return waiting_for_locality;
    bool is_for_maps = maps != nullptr;
    if (maps != nullptr && reduces != nullptr && maps != reduces) {
      const auto [of_maps, of_reduces] = SiblingsAbove(*maps, *reduces);
      is_for_maps = std::pair(MemoryForWeight(*of_maps), of_maps->age) < std::pair(MemoryForWeight(*of_reduces), of_reduces->age);
    }
    JobRun& run = *(is_for_maps ? maps : reduces)->run;
    if (ServeTurn(run, is_for_maps ? Lane::kMaps : Lane::kReduces, round, now)) continue;
    run.locality_since = run.locality_since.value_or(now);
    waiting_for_locality.push_back(&run);
  }
}

void Engine::ServeEarlyReduces(std::span<JobRun* const> waiting_for_locality, Round& round, TimePoint now) {
  if (!round.HasFreeSlot(TaskKind::kReduce) || !shares_.HasWaiting(Lane::kEarlyReduces)) return;
  // Maps that wait for a closer slot will need the memory of a far one in a moment.
  for (JobRun* run : waiting_for_locality) {
    const WaitingJob waiting = Waiting(*run, TaskKind::kMap);
    while (FitsQueueMaximum(*run->share, Lane::kMaps, 1) && round.Reserve(waiting)) CountStarted(*run, Lane::kMaps, 1);
  }
  while (round.HasFreeSlot(TaskKind::kReduce)) {
    ShareNode* job = NextTurn(Lane::kEarlyReduces);
    if (job == nullptr) return;
    if (round.Start(WaitingAt(*job->run, TaskKind::kReduce, now))) {
      CountStarted(*job->run, Lane::kEarlyReduces, 1);
    } else {
      shares_.Skip(*job, Lane::kEarlyReduces);
    }
  }
}

void Engine::AssignSlots(TimePoint now, int64_t wall_ms) {
  if (now < next_round_) return;
  next_round_ = now + kIdleRoundInterval;
  RefreshStaleClaims(now);
  const std::vector<Earmark> ready = TakeReadyEarmarks(now);
  RefreshSlots(wall_ms);
  Round round(slots_);
  for (const Earmark& earmark : ready) ServeEarmark(earmark, round);
  if (round.HasFreeSlot(TaskKind::kMap)) {
    for (const auto& [age, run] : streams_) {
      if (run->incomplete_since && run->HasRun()) StartStream(*run, round);
    }
    MoveOffDrainingTrackers(round, now);
  }
  ServeEarlyReduces(ServeRunnableTasks(round, now), round, now);
  shares_.EndRound();
  PreemptForRunnableTasks(round.shortages(), now);
  const bool is_contended = shares_.CountWaiting(Lane::kMaps) > 1;
  for (const Assignment& assignment : round.assignments()) {
    Launch(assignment, wall_ms);
    // A job waits anew once all slots are taken. If others take what it passes over, it does so only after a local task.
    const bool waits_anew = !round.HasFreeSlot(TaskKind::kMap) && (!is_contended || assignment.locality == Locality::kNode);
    if (assignment.task.kind == TaskKind::kMap && waits_anew) runs_.At(assignment.task.job).locality_since.reset();
  }
  RefreshStaleClaims(now);
  // Short tasks share slots, so another round may find room.
  if (!round.assignments().empty()) next_round_ = {};
}

void Engine::Launch(const Assignment& assignment, int64_t wall_ms) {
  const Job& job = *table_.Find(assignment.task.job);
  JobRun& run = RunOf(job);
  const uint64_t base = (options_.epoch - job.submit_term) * JobTable::kAttemptsPerTerm;
  uint32_t& next = run.next_attempt[TaskKey(assignment.task)];
  next = std::max({next, job.Find(assignment.task)->next_attempt, static_cast<uint32_t>(base)});
  const AttemptId attempt{assignment.task, next++};
  run.pending.Remove(attempt.task.kind, attempt.task.index);
  run.trackers.insert(assignment.tracker);
  AddRunning(
      attempt,
      {.tracker = assignment.tracker, .started_ms = wall_ms, .events_at_launch = static_cast<uint32_t>(job.events.size())});
  commands_.push_back({Command::Kind::kLaunch, assignment.tracker, attempt, {}});
  Touch(job.id);
}

void Engine::Speculate(JobRun& run, TaskKind kind, int64_t wall_ms) {
  const Job& job = *run.job;
  const std::vector<int64_t>& durations = run.durations_ms[static_cast<size_t>(kind)];
  if (durations.empty() || job.spec.endless() || FindOverride(job.spec.arguments, kNoSpeculationArgument)) return;
  if (kind == TaskKind::kReduce && job.maps_done < job.maps.size()) return;
  std::map<uint32_t, std::string> runs_on;
  std::vector<RunningTask> alone;
  size_t doubled = 0;
  for (const AttemptId& id : running_.OfJob(job.id)) {
    if (id.task.kind != kind) continue;
    const RunningAttempt& attempt = *running_.Find(id);
    if (!runs_on.emplace(id.task.index, attempt.tracker).second) {
      ++doubled;
      if (!alone.empty() && alone.back().index == id.task.index) alone.pop_back();
      continue;
    }
    if (attempt.commit_pending || attempt.progress_unknown || job.Find(id.task)->granted) continue;
    alone.push_back({id.task.index, attempt.progress, run.AgeOf(kind, attempt.started_ms, wall_ms)});
  }
  const size_t most = MostSpeculative(job.tasks(kind).size());
  PendingTasks second;
  for (const uint32_t index : FindStragglers(alone, durations, most - std::min(most, doubled))) {
    auto avoid = job.tasks(kind)[index].failed_on;
    avoid.push_back(runs_on.at(index));
    second.Add(kind, index, kind == TaskKind::kMap ? job.spec.splits[index].hosts : std::vector<std::string>(), std::move(avoid));
  }
  if (second.empty(kind)) return;
  RefreshSlots(wall_ms);
  Round round(slots_);
  WaitingJob waiting = Waiting(run, kind);
  waiting.pending = &second;
  const Lane lane = run.LaneOf(kind);
  for (uint32_t tasks = 1; FitsQueueMaximum(*run.share, lane, tasks) && round.Start(waiting); ++tasks) {
    const Assignment& assignment = round.assignments().back();
    // Where all trackers are to be avoided the scheduler takes any of them; beside itself a task gains nothing.
    if (assignment.tracker != runs_on.at(assignment.task.index)) Launch(assignment, wall_ms);
  }
  shares_.SetClaim(*run.share, lane, ClaimOf(run, lane));
}

// Only slots that no first attempt waits for. A stream that does not fit has no use for them.
void Engine::Speculate(int64_t wall_ms) {
  const auto lacks_tasks = [](const auto& aged) { return aged.second->incomplete_since.has_value(); };
  const bool maps_wait = shares_.CountWaiting(Lane::kMaps) > std::ranges::count_if(streams_, lacks_tasks);
  const bool reduces_wait = shares_.HasWaiting(Lane::kReduces) || shares_.HasWaiting(Lane::kEarlyReduces);
  for (const auto& [age, run] : sharing_) {
    if (!maps_wait) Speculate(*run, TaskKind::kMap, wall_ms);
    if (!reduces_wait) Speculate(*run, TaskKind::kReduce, wall_ms);
  }
}

}  // namespace tusk::mr::jobtracker
