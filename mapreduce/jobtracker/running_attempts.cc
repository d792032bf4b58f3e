#include "mapreduce/jobtracker/running_attempts.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace tusk::mr::jobtracker {
namespace {

constexpr double kProgressOfTask = 1e6;

}  // namespace

void RunningAttempts::Add(const AttemptId& id, RunningAttempt attempt) {
  Remove(id);
  by_tracker_[attempt.tracker].insert(id);
  JobAttempts& job = jobs_[id.task.job];
  ++job.totals[static_cast<size_t>(id.task.kind)].attempts;
  job.by_task[TaskKey(id.task)][id.attempt] = std::move(attempt);
  ++size_;
}

bool RunningAttempts::Remove(const AttemptId& id) {
  const RunningAttempt* attempt = Find(id);
  if (attempt == nullptr) return false;
  const auto tracker = by_tracker_.find(attempt->tracker);
  const auto job = jobs_.find(id.task.job);
  Totals& totals = job->second.totals[static_cast<size_t>(id.task.kind)];
  --totals.attempts;
  totals.progress -= attempt->counted_progress;
  const auto task = job->second.by_task.find(TaskKey(id.task));
  task->second.erase(id.attempt);
  if (task->second.empty()) job->second.by_task.erase(task);
  if (job->second.by_task.empty()) jobs_.erase(job);
  tracker->second.erase(id);
  if (tracker->second.empty()) by_tracker_.erase(tracker);
  --size_;
  return true;
}

void RunningAttempts::CountProgress(const AttemptId& id, float progress) {
  JobAttempts& job = jobs_.at(id.task.job);
  RunningAttempt& attempt = job.by_task.at(TaskKey(id.task)).at(id.attempt);
  Totals& totals = job.totals[static_cast<size_t>(id.task.kind)];
  totals.progress -= attempt.counted_progress;
  // The number comes from user code, and may be NaN.
  attempt.counted_progress =
      progress > 0 ? static_cast<uint32_t>(static_cast<double>(std::min(progress, 1.0F)) * kProgressOfTask) : 0;
  totals.progress += attempt.counted_progress;
}

double RunningAttempts::ProgressOfJob(std::string_view job, TaskKind kind) const {
  const auto found = jobs_.find(job);
  if (found == jobs_.end()) return 0;
  return static_cast<double>(found->second.totals[static_cast<size_t>(kind)].progress) / kProgressOfTask;
}

const std::map<uint32_t, RunningAttempt>* RunningAttempts::FindTask(const TaskId& task) const {
  const auto job = jobs_.find(task.job);
  if (job == jobs_.end()) return nullptr;
  const auto found = job->second.by_task.find(TaskKey(task));
  return found == job->second.by_task.end() ? nullptr : &found->second;
}

RunningAttempt* RunningAttempts::Find(const AttemptId& id) { return const_cast<RunningAttempt*>(std::as_const(*this).Find(id)); }

const RunningAttempt* RunningAttempts::Find(const AttemptId& id) const {
  const auto* attempts = FindTask(id.task);
  if (attempts == nullptr) return nullptr;
  const auto found = attempts->find(id.attempt);
  return found == attempts->end() ? nullptr : &found->second;
}

std::vector<AttemptId> RunningAttempts::OfTask(const TaskId& task) const {
  std::vector<AttemptId> ids;
  if (const auto* attempts = FindTask(task)) {
    for (const auto& [number, attempt] : *attempts) ids.push_back({task, number});
  }
  return ids;
}

std::vector<AttemptId> RunningAttempts::OfJob(std::string_view job) const {
  std::vector<AttemptId> ids;
  const auto found = jobs_.find(job);
  if (found == jobs_.end()) return ids;
  for (const auto& [key, attempts] : found->second.by_task) {
    const TaskId task{found->first, static_cast<TaskKind>(key % 2), static_cast<uint32_t>(key / 2)};
    for (const auto& [number, attempt] : attempts) ids.push_back({task, number});
  }
  std::ranges::sort(ids, {}, [](const AttemptId& id) { return std::tuple(id.task.kind, id.task.index, id.attempt); });
  return ids;
}

const std::set<AttemptId>& RunningAttempts::OfTracker(std::string_view tracker) const {
  static const std::set<AttemptId> kNoAttempts;
  const auto found = by_tracker_.find(std::string(tracker));
  return found == by_tracker_.end() ? kNoAttempts : found->second;
}

uint32_t RunningAttempts::CountOfJob(std::string_view job, TaskKind kind) const {
  const auto found = jobs_.find(job);
  return found == jobs_.end() ? 0 : found->second.totals[static_cast<size_t>(kind)].attempts;
}

uint32_t RunningAttempts::Count(std::string_view tracker, TaskKind kind) const {
  return static_cast<uint32_t>(std::ranges::count(OfTracker(tracker), kind, [](const AttemptId& id) { return id.task.kind; }));
}

}  // namespace tusk::mr::jobtracker
