// Draining: a tracker gets no more tasks, its streams move, and it keeps its other tasks and its map output until they are not
// needed any more, or until the deadline. A stream's task is killed only when a slot elsewhere is earmarked for it.
#include <algorithm>

#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/launcher.h"

namespace tusk::mr::jobtracker {
namespace {

Status UnknownTracker(const std::string& name) {
  return NotFound("no TaskTracker " + name + " is known; `tusk job trackers` shows those that are");
}

bool IsMovable(const Job& job) { return job.spec.endless() || FindOverride(job.spec.arguments, kMovableArgument); }

// A reducer that fails fetches its input again, so map output is needed until the job has no task left.
bool HasMapOutputOn(const JobRun& run, const std::string& tracker) {
  const auto held = run.holdings.find(tracker);
  if (held == run.holdings.end() || run.job->spec.reducers == 0) return false;
  return std::ranges::any_of(held->second, [&](const auto& task) {
    return task.first == TaskKind::kMap && run.job->maps[task.second].done && run.job->maps[task.second].tracker == tracker;
  });
}

}  // namespace

Status Engine::OrderDrain(const std::string& tracker, std::optional<int64_t> deadline_ms, int64_t wall_ms) {
  const auto known = table_.drains().find(tracker);
  const bool is_draining = known != table_.drains().end();
  if (!is_draining && trackers_.Find(tracker) == nullptr && !awaited_.contains(tracker)) return UnknownTracker(tracker);
  Drain drain = is_draining ? known->second : Drain{wall_ms + options_.drain_timeout_ms};
  drain.deadline_ms = deadline_ms.value_or(drain.deadline_ms);
  facts_.push_back(DrainChanged{tracker, drain});
  return OkStatus();
}

Status Engine::EndDrain(const std::string& tracker) {
  const auto known = table_.drains().find(tracker);
  const bool is_draining = known != table_.drains().end();
  if (!is_draining && trackers_.Find(tracker) == nullptr && !awaited_.contains(tracker)) return UnknownTracker(tracker);
  if (is_draining && known->second.follows_datanode && trackers_.FindAlive(tracker) != nullptr) {
    return FailedPrecondition("the DataNode of " + tracker +
                              " is in maintenance or decommissioned; `tusk dfsadmin -recommission " + tracker +
                              "` puts both back into service");
  }
  facts_.push_back(DrainChanged{tracker, std::nullopt});
  return OkStatus();
}

void Engine::FollowDataNodes(std::span<const DataNodeState> nodes, int64_t wall_ms) {
  const DataNodeIndex index(nodes);
  for (const auto& [name, tracker] : trackers_.all()) {
    // A NameNode that has just started does not know the DataNode yet.
    const std::optional<bool> is_in_service = index.IsInService(name, tracker.host);
    if (!is_in_service) continue;
    const auto known = table_.drains().find(name);
    const bool is_draining = known != table_.drains().end(), follows = is_draining && known->second.follows_datanode;
    if (*is_in_service && follows) facts_.push_back(DrainChanged{name, std::nullopt});
    if (*is_in_service || follows || !tracker.alive) continue;
    facts_.push_back(
        DrainChanged{name, Drain{is_draining ? known->second.deadline_ms : wall_ms + options_.drain_timeout_ms, true}});
  }
}

void Engine::NoteDrainChanged(const std::string& tracker) {
  stale_slots_.insert(tracker);
  aside_is_stale_ = true;
  if (!table_.drains().contains(tracker)) trackers_.ForgetFailures(tracker);
  // Its room is of no use any more, so nothing more is killed for it.
  for (Earmark& earmark : earmarks_) {
    if (table_.drains().contains(tracker) && std::ranges::count(earmark.trackers, tracker) > 0) earmark.victims.clear();
  }
}

void Engine::EnforceDrains(int64_t wall_ms) {
  to_move_.clear();
  for (const auto& [name, drain] : table_.drains()) {
    for (const AttemptId& id : running_.OfTracker(name)) {
      const Job* job = table_.Find(id.task.job);
      if (job == nullptr || running_.Find(id)->commit_pending) continue;
      if (wall_ms >= drain.deadline_ms) {
        commands_.push_back({Command::Kind::kKill, name, id, "it still ran at the deadline for draining " + name});
      } else if (IsMovable(*job)) {
        to_move_.push_back(id);
      }
    }
  }
}

void Engine::MoveOffDrainingTrackers(Round& round, TimePoint now) {
  std::erase_if(to_move_, [&](const AttemptId& id) {
    const RunningAttempt* attempt = running_.Find(id);
    auto* run = runs_.Find(id.task.job);
    if (attempt == nullptr || run == nullptr || !table_.drains().contains(attempt->tracker)) return true;
    const auto moves = [&id](const Earmark& earmark) { return std::ranges::count(earmark.victims, id) > 0; };
    if (std::ranges::any_of(earmarks_, moves)) return true;
    const TrackerSlots* target = round.ReserveSlot(Waiting(*run, TaskKind::kMap));
    if (target == nullptr) return false;
    AddEarmark({id.task.job, TaskKind::kMap, 1, {target->name}, {id}},
               "it moves, because " + attempt->tracker + " is being drained", now);
    return true;
  });
}

DrainProgress Engine::ProgressOfDrain(const std::string& tracker, int64_t wall_ms) const {
  DrainProgress progress;
  for (const AttemptId& id : running_.OfTracker(tracker)) {
    const Job* job = table_.Find(id.task.job);
    ++progress.running;
    if (job != nullptr && IsMovable(*job) && std::ranges::count(progress.streams, job->id) == 0)
      progress.streams.push_back(job->id);
  }
  for (const auto& [age, run] : sharing_) {
    if (wall_ms < table_.drains().at(tracker).deadline_ms && HasMapOutputOn(*run, tracker)) progress.jobs.push_back(run->job->id);
  }
  // A standby does not know what runs there, nor does a new leader before the tracker has registered.
  const bool is_known = options_.epoch != 0 && !awaited_.contains(tracker);
  progress.is_drained = is_known && progress.running == 0 && progress.jobs.empty();
  return progress;
}

}  // namespace tusk::mr::jobtracker
