#include "mapreduce/tasktracker/attempt_table.h"

#include <algorithm>
#include <iterator>

#include "common/base/units.h"

namespace tusk::mr::tasktracker {

bool AttemptTable::Launch(const AttemptId& id, TimePoint now) {
  const auto [entry, added] = attempts_.try_emplace(id);
  if (!added) return false;
  entry->second.launched = entry->second.last_change = now;
  open_.insert(id);
  return true;
}

Attempt* AttemptTable::Live(const AttemptId& id) {
  const auto found = attempts_.find(id);
  return found == attempts_.end() || HasEnded(found->second.state) ? nullptr : &found->second;
}

const Attempt* AttemptTable::Find(const AttemptId& id) const {
  const auto found = attempts_.find(id);
  return found == attempts_.end() ? nullptr : &found->second;
}

void AttemptTable::Started(const AttemptId& id, TimePoint now) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return;
  attempt->state = AttemptState::kRunning;
  attempt->last_change = now;
}

bool AttemptTable::Progress(const AttemptId& id, float progress, Counters counters, TimePoint now) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return false;
  attempt->state = AttemptState::kRunning;
  if (attempt->progress == progress && attempt->counters == counters) return true;
  attempt->progress = progress;
  attempt->counters = std::move(counters);
  attempt->last_change = now;
  return true;
}

void AttemptTable::CommitAsked(const AttemptId& id, TimePoint now) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return;
  attempt->commit_pending = true;
  attempt->last_change = now;
}

void AttemptTable::CommitRefused(const AttemptId& id) {
  if (Attempt* attempt = Live(id)) attempt->commit_refused = true;
}

Status AttemptTable::Done(const AttemptId& id, Output output, Counters counters) {
  const auto found = attempts_.find(id);
  if (found == attempts_.end()) return NotFound(id.ToString() + " is not an attempt of this TaskTracker");
  Attempt& attempt = found->second;
  if (attempt.state == AttemptState::kDone) return OkStatus();
  if (HasEnded(attempt.state)) return Aborted(id.ToString() + " has already ended: " + attempt.message);
  attempt.state = AttemptState::kDone;
  attempt.progress = 1;
  attempt.output = std::move(output);
  attempt.counters = std::move(counters);
  return OkStatus();
}

bool AttemptTable::Fail(const AttemptId& id, std::string message) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return false;
  attempt->state = AttemptState::kFailed;
  attempt->message = std::move(message);
  return true;
}

bool AttemptTable::Kill(const AttemptId& id, std::string reason) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return false;
  attempt->state = AttemptState::kKilled;
  attempt->message = std::move(reason);
  return true;
}

void AttemptTable::Exited(const AttemptId& id, const std::string& how) {
  Attempt* attempt = Live(id);
  if (attempt == nullptr) return;
  if (attempt->commit_refused) {
    Kill(id, "another attempt of the task has the right to commit");
  } else {
    Fail(id, how);
  }
}

void AttemptTable::TouchReduces(std::string_view job, TimePoint now) {
  for (const AttemptId& id : open_) {
    if (id.task.kind == TaskKind::kReduce && id.task.job == job) attempts_.at(id).last_change = now;
  }
}

std::vector<AttemptId> AttemptTable::Expire(TimePoint now, Duration default_limit) {
  std::vector<AttemptId> expired;
  for (const AttemptId& id : open_) {
    const Attempt& attempt = attempts_.at(id);
    const auto own = timeouts_.find(id.task.job);
    const Duration limit = own == timeouts_.end() ? default_limit : own->second;
    if (HasEnded(attempt.state) || now - attempt.last_change < limit) continue;
    Fail(id, "made no progress for " + FormatDuration(limit) + " and was killed");
    expired.push_back(id);
  }
  return expired;
}

void AttemptTable::LoseOutput(const AttemptId& id) {
  const auto found = attempts_.find(id);
  if (found == attempts_.end() || id.task.kind != TaskKind::kMap || found->second.state != AttemptState::kDone) return;
  if (!std::exchange(found->second.is_output_lost, true)) lost_.insert(id);
}

std::vector<AttemptId> AttemptTable::UnreportedLosses() const {
  std::vector<AttemptId> ids;
  std::ranges::set_difference(lost_, open_, std::back_inserter(ids));
  return ids;
}

void AttemptTable::ForgetJob(std::string_view job) {
  std::erase_if(lost_, [job](const AttemptId& id) { return id.task.job == job; });
  timeouts_.erase(std::string(job));
  std::erase_if(attempts_, [job](const auto& entry) { return entry.first.task.job == job; });
  std::erase_if(open_, [job](const AttemptId& id) { return id.task.job == job; });
}

std::vector<AttemptId> AttemptTable::All() const {
  std::vector<AttemptId> ids;
  for (const auto& [id, attempt] : attempts_) ids.push_back(id);
  return ids;
}

std::vector<AttemptId> AttemptTable::Unacknowledged() const { return {open_.begin(), open_.end()}; }

std::vector<AttemptId> AttemptTable::FinishedMaps() const {
  std::vector<AttemptId> ids;
  for (const auto& [id, attempt] : attempts_) {
    if (id.task.kind == TaskKind::kMap && attempt.state == AttemptState::kDone && !attempt.is_output_lost) ids.push_back(id);
  }
  return ids;
}

std::vector<std::string> AttemptTable::Jobs() const {
  std::vector<std::string> jobs;
  for (const auto& [id, attempt] : attempts_) {
    if (jobs.empty() || jobs.back() != id.task.job) jobs.push_back(id.task.job);
  }
  return jobs;
}

void AttemptTable::Acknowledge(const AttemptId& id) {
  const auto found = attempts_.find(id);
  if (found == attempts_.end() || !HasEnded(found->second.state)) return;
  open_.erase(id);
  // These would take memory for maps times reducers, and the JobTracker has them now.
  Output& output = found->second.output;
  output.partition_bytes = std::vector<uint64_t>();
  output.hot = std::vector<HotPartition>();
}

size_t AttemptTable::CountRunning() const {
  size_t count = 0;
  for (const AttemptId& id : open_) count += HasEnded(attempts_.at(id).state) ? 0 : 1;
  return count;
}

}  // namespace tusk::mr::tasktracker
