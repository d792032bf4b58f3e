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
  by_tracker_.FindOrAdd(attempt.tracker).insert(id);
  JobAttempts& job = jobs_.FindOrAdd(id.task.job);
  ++job.totals[static_cast<size_t>(id.task.kind)].attempts;
  job.by_task[TaskKey(id.task)][id.attempt] = std::move(attempt);
  ++size_;
}

bool RunningAttempts::Remove(const AttemptId& id) {
  const RunningAttempt* attempt = Find(id);
  if (attempt == nullptr) return false;
  std::set<AttemptId>& of_tracker = by_tracker_.At(attempt->tracker);
  JobAttempts& job = jobs_.At(id.task.job);
  Totals& totals = job.totals[static_cast<size_t>(id.task.kind)];
  --totals.attempts;
  totals.progress -= attempt->counted_progress;
  const auto task = job.by_task.find(TaskKey(id.task));
  task->second.erase(id.attempt);
  if (task->second.empty()) job.by_task.erase(task);
  if (job.by_task.empty()) jobs_.Erase(id.task.job);
  // This comes last, because `id` may be the element.
  of_tracker.erase(id);
  --size_;
  return true;
}

void RunningAttempts::CountProgress(const AttemptId& id, float progress) {
  JobAttempts& job = jobs_.At(id.task.job);
  RunningAttempt& attempt = job.by_task.at(TaskKey(id.task)).at(id.attempt);
  Totals& totals = job.totals[static_cast<size_t>(id.task.kind)];
  totals.progress -= attempt.counted_progress;
  // The number comes from user code, and may be NaN.
  attempt.counted_progress =
      progress > 0 ? static_cast<uint32_t>(static_cast<double>(std::min(progress, 1.0F)) * kProgressOfTask) : 0;
  totals.progress += attempt.counted_progress;
}

double RunningAttempts::ProgressOfJob(std::string_view job, TaskKind kind) const {
  const JobAttempts* found = jobs_.Find(job);
  return found == nullptr ? 0 : static_cast<double>(found->totals[static_cast<size_t>(kind)].progress) / kProgressOfTask;
}

const std::map<uint32_t, RunningAttempt>* RunningAttempts::FindTask(const TaskId& task) const {
  const JobAttempts* job = jobs_.Find(task.job);
  if (job == nullptr) return nullptr;
  const auto found = job->by_task.find(TaskKey(task));
  return found == job->by_task.end() ? nullptr : &found->second;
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
  const JobAttempts* found = jobs_.Find(job);
  if (found == nullptr) return ids;
  for (const auto& [key, attempts] : found->by_task) {
    const TaskId task{std::string(job), static_cast<TaskKind>(key % 2), static_cast<uint32_t>(key / 2)};
    for (const auto& [number, attempt] : attempts) ids.push_back({task, number});
  }
  std::ranges::sort(ids, {}, [](const AttemptId& id) { return std::tuple(id.task.kind, id.task.index, id.attempt); });
  return ids;
}

const std::set<AttemptId>& RunningAttempts::OfTracker(std::string_view tracker) const {
  static const std::set<AttemptId> kNoAttempts;
  const std::set<AttemptId>* found = by_tracker_.Find(tracker);
  return found == nullptr ? kNoAttempts : *found;
}

uint32_t RunningAttempts::CountOfJob(std::string_view job, TaskKind kind) const {
  const JobAttempts* found = jobs_.Find(job);
  return found == nullptr ? 0 : found->totals[static_cast<size_t>(kind)].attempts;
}

uint32_t RunningAttempts::Count(std::string_view tracker, TaskKind kind) const {
  return static_cast<uint32_t>(std::ranges::count(OfTracker(tracker), kind, [](const AttemptId& id) { return id.task.kind; }));
}

}  // namespace tusk::mr::jobtracker
