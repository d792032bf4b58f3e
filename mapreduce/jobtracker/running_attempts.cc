#include "mapreduce/jobtracker/running_attempts.h"

#include <algorithm>

namespace tusk::mr::jobtracker {
namespace {

constexpr double kProgressOfTask = 1e6;

}  // namespace

void RunningAttempts::Add(const AttemptId& id, RunningAttempt attempt) {
  Remove(id);
  by_tracker_[attempt.tracker].insert(id);
  ++counts_[id.task.job][static_cast<size_t>(id.task.kind)].attempts;
  attempts_[id] = std::move(attempt);
}

bool RunningAttempts::Remove(const AttemptId& id) {
  const auto found = attempts_.find(id);
  if (found == attempts_.end()) return false;
  const auto tracker = by_tracker_.find(found->second.tracker);
  tracker->second.erase(id);
  if (tracker->second.empty()) by_tracker_.erase(tracker);
  const auto counts = counts_.find(id.task.job);
  Totals& totals = counts->second[static_cast<size_t>(id.task.kind)];
  --totals.attempts;
  totals.progress -= found->second.counted_progress;
  if (counts->second == std::array<Totals, 2>{}) counts_.erase(counts);
  attempts_.erase(found);
  return true;
}

void RunningAttempts::CountProgress(const AttemptId& id, float progress) {
  RunningAttempt& attempt = attempts_.at(id);
  Totals& totals = counts_.find(id.task.job)->second[static_cast<size_t>(id.task.kind)];
  totals.progress -= attempt.counted_progress;
  // The number comes from user code, and may be NaN.
  attempt.counted_progress =
      progress > 0 ? static_cast<uint32_t>(static_cast<double>(std::min(progress, 1.0F)) * kProgressOfTask) : 0;
  totals.progress += attempt.counted_progress;
}

double RunningAttempts::ProgressOfJob(std::string_view job, TaskKind kind) const {
  const auto found = counts_.find(job);
  return found == counts_.end() ? 0 : static_cast<double>(found->second[static_cast<size_t>(kind)].progress) / kProgressOfTask;
}

RunningAttempt* RunningAttempts::Find(const AttemptId& id) {
  const auto found = attempts_.find(id);
  return found == attempts_.end() ? nullptr : &found->second;
}

const RunningAttempt* RunningAttempts::Find(const AttemptId& id) const {
  const auto found = attempts_.find(id);
  return found == attempts_.end() ? nullptr : &found->second;
}

std::vector<AttemptId> RunningAttempts::OfTask(const TaskId& task) const {
  std::vector<AttemptId> ids;
  for (auto at = attempts_.lower_bound({task, 0}); at != attempts_.end() && at->first.task == task; ++at)
    ids.push_back(at->first);
  return ids;
}

std::vector<AttemptId> RunningAttempts::OfJob(std::string_view job) const {
  std::vector<AttemptId> ids;
  for (auto at = attempts_.lower_bound({{std::string(job), TaskKind::kMap, 0}, 0});
       at != attempts_.end() && at->first.task.job == job; ++at) {
    ids.push_back(at->first);
  }
  return ids;
}

const std::set<AttemptId>& RunningAttempts::OfTracker(std::string_view tracker) const {
  static const std::set<AttemptId> kNoAttempts;
  const auto found = by_tracker_.find(tracker);
  return found == by_tracker_.end() ? kNoAttempts : found->second;
}

uint32_t RunningAttempts::CountOfJob(std::string_view job, TaskKind kind) const {
  const auto found = counts_.find(job);
  return found == counts_.end() ? 0 : found->second[static_cast<size_t>(kind)].attempts;
}

uint32_t RunningAttempts::Count(std::string_view tracker, TaskKind kind) const {
  const auto found = by_tracker_.find(tracker);
  uint32_t count = 0;
  if (found == by_tracker_.end()) return count;
  for (const AttemptId& id : found->second) count += id.task.kind == kind ? 1 : 0;
  return count;
}

}  // namespace tusk::mr::jobtracker
