#include "mapreduce/jobtracker/job_run.h"

#include <algorithm>

#include "mapreduce/jobtracker/scheduler.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/launcher.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr int64_t kShortTaskMs = 100;
constexpr size_t kShortTasksSeen = 8;
// Enough for a median, which is computed at every tick.
constexpr size_t kKeptDurations = 5000;

}  // namespace

void JobRun::NoteFinished(TaskKind kind, int64_t started_ms, int64_t finished_ms) {
  std::vector<int64_t>& durations = durations_ms[static_cast<size_t>(kind)];
  if (durations.size() == 2 * kKeptDurations) durations.erase(durations.begin(), durations.begin() + kKeptDurations);
  durations.push_back(AgeOf(kind, started_ms, finished_ms));
  if (kind == TaskKind::kMap) last_map_ms = std::max(last_map_ms, finished_ms);
  has_short_tasks[static_cast<size_t>(kind)] =
      durations.size() >= kShortTasksSeen &&
      std::all_of(durations.rbegin(), durations.rbegin() + kShortTasksSeen, [](int64_t ms) { return ms < kShortTaskMs; });
}

int64_t JobRun::AgeOf(TaskKind kind, int64_t started_ms, int64_t now_ms) const {
  return now_ms - (kind == TaskKind::kReduce ? std::max(started_ms, last_map_ms) : started_ms);
}

uint32_t JobRun::SlotsOfTask() const {
  const JobSpec& spec = job->spec;
  const bool is_launcher = spec.reducers == 0 && spec.splits.size() == 1 && FindOverride(spec.arguments, kLauncherArgument);
  return is_launcher ? 0 : spec.task_cpus;
}

Lane JobRun::LaneOf(TaskKind kind) const {
  if (kind == TaskKind::kMap) return Lane::kMaps;
  return LacksReduceInput() ? Lane::kEarlyReduces : Lane::kReduces;
}

// Reducers read the maps of the last stage, which come after all others.
bool JobRun::MayStartReduces() const {
  const size_t stages = job->stage_maps.size();
  return (stages == 1 || job->IsStageDone(stages - 2)) && ReducesMayStart(job->stage_maps.back(), job->stage_maps_done.back());
}

}  // namespace tusk::mr::jobtracker
