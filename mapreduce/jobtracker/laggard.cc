#include "mapreduce/jobtracker/laggard.h"

#include <algorithm>

namespace tusk::mr::jobtracker {
namespace {

constexpr size_t kEnoughDone = 3;
constexpr size_t kMaxSampledTasks = 20'000;
constexpr int64_t kTimesUsual = 2;
constexpr int64_t kMinRunningMs = 3000;  // nobody looks for the reason of less

// 0: unknown.
int64_t UsualMillis(const std::vector<TaskState>& tasks) {
  std::vector<int64_t> times;
  for (size_t index = 0; index < tasks.size(); index += 1 + tasks.size() / kMaxSampledTasks) {
    const TaskState& task = tasks[index];
    const EndedAttempt* winner = task.done ? task.FindEnded(task.winner) : nullptr;
    if (winner != nullptr) times.push_back(winner->finished_ms - winner->started_ms);
  }
  if (times.size() < kEnoughDone) return 0;
  const auto middle = times.begin() + static_cast<ptrdiff_t>(times.size() / 2);
  std::nth_element(times.begin(), middle, times.end());
  return std::max<int64_t>(1, *middle);
}

}  // namespace

std::optional<Laggard> FindLaggard(const Job& job, const RunningAttempts& running, int64_t now_ms) {
  if (job.phase != JobPhase::kRunning) return std::nullopt;
  const int64_t usual[] = {UsualMillis(job.maps), UsualMillis(job.reduces)};
  std::optional<Laggard> worst;
  double worst_left = 0;
  for (const AttemptId& id : running.OfJob(job.id)) {
    const RunningAttempt& attempt = *running.Find(id);
    const int64_t its_usual = usual[id.task.kind == TaskKind::kMap ? 0 : 1];
    const int64_t running_ms = now_ms - attempt.started_ms;
    if (its_usual == 0 || running_ms < std::max(kMinRunningMs, kTimesUsual * its_usual)) continue;
    // The one that ends last, at the pace it had so far.
    const double progress = std::clamp(static_cast<double>(attempt.progress), 0.001, 1.0);
    const double left = static_cast<double>(running_ms) * (1 - progress) / progress;
    if (worst && left <= worst_left) continue;
    worst = Laggard{id, attempt.tracker, running_ms, its_usual};
    worst_left = left;
  }
  return worst;
}

}  // namespace tusk::mr::jobtracker
