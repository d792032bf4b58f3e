// Compares the engine's queues, counts and cached slots with the job table and the running attempts.
#include "common/base/invariants.h"
#include "common/base/try.h"
#include "mapreduce/jobtracker/engine.h"

namespace tusk::mr::jobtracker {

Status Engine::CheckTaskInvariants(const Job& job, TaskKind kind) const {
  Invariants check(job.id);
  check.Require(runs_.Find(job.id) != nullptr, "the engine knows every job of the table");
  TUSK_TRY(check.status());
  const JobRun& run = runs_.At(job.id);
  size_t pending = 0, attempts = 0, done = 0;
  for (uint32_t index = 0; index < job.tasks(kind).size(); ++index) {
    const TaskId id{job.id, kind, index};
    const TaskState& task = job.tasks(kind)[index];
    const std::vector<AttemptId> running = running_.OfTask(id);
    for (const AttemptId& attempt : running) {
      const std::string& tracker = running_.Find(attempt)->tracker;
      check.Require(task.FindEnded(attempt.attempt) == nullptr, "an attempt that has ended does not run");
      check.Require(running_.OfTracker(tracker).contains(attempt), "a running attempt is listed for its tracker");
      check.Require(run.trackers.contains(tracker), "a tracker that runs an attempt will be told to clean up");
    }
    const bool is_pending = run.pending.Next(kind, nullptr, index) == index;
    const bool needs_slot = !task.done && running.empty() && job.HasInput(id);
    check.Require(!is_pending || needs_slot, "a pending task has its input, is not done and does not run");
    if (job.phase == JobPhase::kRunning && index < run.queued[static_cast<size_t>(kind)]) {
      check.Require(is_pending || !needs_slot, "a task that needs a slot is pending");
    }
    if (is_pending) ++pending;
    if (task.done) ++done;
    attempts += running.size();
  }
  check.Require(pending == run.pending.size(kind), "the pending tasks are counted");
  check.Require(attempts == running_.CountOfJob(job.id, kind), "the running attempts are counted");
  check.Require(done == (kind == TaskKind::kMap ? job.maps_done : job.reduces_done), "the finished tasks are counted");
  if (!run.has_stale_claims) {
    const Lane lane = run.LaneOf(kind);
    check.Require((run.share != nullptr) == (job.phase == JobPhase::kRunning), "exactly the running jobs share the cluster");
    check.Require(run.share == nullptr || run.share->claim(lane) == ClaimOf(run, lane),
                  "a job claims what it runs and waits for");
  }
  check.Require(pending == 0 || !IsFinished(job.phase), "a finished job has no pending task");
  return check.status();
}

Status Engine::CheckInvariants() const {
  for (const auto& [age, job] : table_.by_age()) {
    TUSK_TRY(CheckTaskInvariants(*job, TaskKind::kMap));
    TUSK_TRY(CheckTaskInvariants(*job, TaskKind::kReduce));
  }
  Invariants check("the JobTracker's slots");
  size_t attempts = 0;
  for (const auto& [name, tracker] : trackers_.all()) {
    attempts += running_.OfTracker(name).size();
    check.Require(tracker.alive || newly_dead_.contains(name) || running_.OfTracker(name).empty(),
                  "no attempt runs on a dead tracker");
    if (stale_slots_.contains(name)) continue;
    const auto cached = slots_.all().find(name);
    const bool is_offered = cached != slots_.all().end();
    check.Require(is_offered == TakesTasks(tracker), "exactly the usable trackers offer slots");
    if (!is_offered) continue;
    check.Require(cached->second == FreeSlots(tracker), "the free and the preemptible room follow from the running attempts");
    check.Require(slots_.with_preemptible().contains(&cached->second) == (cached->second.preemptible != ReducerRoom{}),
                  "exactly the trackers with preemptible room are listed as such");
  }
  check.Require(attempts == running_.size(), "each attempt runs on one registered tracker");
  return check.status();
}

}  // namespace tusk::mr::jobtracker
