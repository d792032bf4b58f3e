#include "mapreduce/jobtracker/state/job_table.h"

#include <algorithm>

#include "mapreduce/jobtracker/state/hot_partitions.h"

#include "mapreduce/protocol/job_overrides.h"

namespace tusk::mr::jobtracker {
namespace {

std::string TaskName(const TaskId& id) {
  return (id.kind == TaskKind::kMap ? "map task " : "reduce task ") + std::to_string(id.index);
}

void NoteNumber(TaskState& task, uint32_t number) { task.next_attempt = std::max(task.next_attempt, number + 1); }

}  // namespace

std::string_view JobPhaseName(JobPhase phase) {
  switch (phase) {
    case JobPhase::kRunning: return "RUNNING";
    case JobPhase::kCommitting: return "COMMITTING";
    case JobPhase::kSucceeded: return "SUCCEEDED";
    case JobPhase::kFailed: return "FAILED";
    case JobPhase::kKilled: return "KILLED";
  }
  return "UNKNOWN";
}

const EndedAttempt* TaskState::FindEnded(uint32_t number) const {
  for (const EndedAttempt& attempt : ended) {
    if (attempt.number == number) return &attempt;
  }
  return nullptr;
}

const TaskState* Job::Find(const TaskId& task) const {
  const auto& list = tasks(task.kind);
  return task.index < list.size() ? &list[task.index] : nullptr;
}

bool JobTable::Apply(LogIndex index, Term term, const Entry& entry) {
  index_ = index;
  term_ = term;
  return std::visit([&](const auto& fact) { return On(entry, fact); }, entry.fact);
}

bool JobTable::Apply(LogIndex index, Term term, Entry&& entry) {
  auto* submitted = std::get_if<Submitted>(&entry.fact);
  if (submitted == nullptr) return Apply(index, term, entry);
  index_ = index;
  term_ = term;
  return On(entry, std::move(*submitted));
}

const Job* JobTable::Find(std::string_view id) const {
  const auto found = jobs_.find(id);
  return found == jobs_.end() ? nullptr : &found->second;
}

const Job* JobTable::FindByToken(std::string_view token) const {
  const auto found = tokens_.find(token);
  return found == tokens_.end() ? nullptr : Find(found->second);
}

Job* JobTable::Get(std::string_view id) {
  const auto found = jobs_.find(id);
  return found == jobs_.end() ? nullptr : &found->second;
}

TaskState* JobTable::GetTask(Job* job, const TaskId& id) {
  if (job == nullptr) return nullptr;
  auto& list = job->tasks(id.kind);
  return id.index < list.size() ? &list[id.index] : nullptr;
}

void JobTable::Finish(const Entry& entry, Job& job, JobPhase phase, std::string failure) {
  job.phase = phase;
  job.failure = std::move(failure);
  job.finished_ms = entry.time_ms;
  unfinished_.erase(job.first_index);
}

void JobTable::CommitWhenAllDone(Job& job) {
  if (job.phase == JobPhase::kRunning && job.maps_done == job.maps.size() && job.reduces_done == job.reduces.size()) {
    job.phase = JobPhase::kCommitting;
  }
}

// When the last map is done, and none had to run again: else a reducer may have seen all maps done before, and have begun.
void JobTable::DivideHotPartitions(Job& job) {
  const bool once = job.maps_done == job.maps.size() && job.events.size() == job.maps.size();
  if (job.spec.hot_partition_bytes == 0 || job.spec.reducers < 2 || !once) return;
  for (auto& [partition, cuts] : CutHotPartitions(job)) {
    job.ranges[partition] = {partition, 0, cuts};
    for (uint32_t part = 1; part <= cuts.size(); ++part) {
      job.ranges[static_cast<uint32_t>(job.reduces.size())] = {partition, part, cuts};
      job.reduces.emplace_back();
    }
  }
}

void JobTable::CountFailure(const Entry& entry, Job& job, TaskState& task, const AttemptId& id, const std::string& tracker,
                            const std::string& message) {
  ++job.failed_attempts;
  ++task.failures;
  if (!tracker.empty() && std::find(task.failed_on.begin(), task.failed_on.end(), tracker) == task.failed_on.end()) {
    task.failed_on.push_back(tracker);
  }
  const std::string_view own_limit = id.task.kind == TaskKind::kMap ? kMapAttemptsArgument : kReduceAttemptsArgument;
  const int64_t max_attempts = FindOverride(job.spec.arguments, own_limit).value_or(job.spec.max_attempts);
  const bool last = task.failures >= max_attempts || (job.spec.endless() && message.starts_with(kCannotGoOn));
  if (job.phase == JobPhase::kRunning && last) {
    const std::string times = task.failures == 1 ? "once" : std::to_string(task.failures) + " times";
    Finish(entry, job, JobPhase::kFailed,
           TaskName(id.task) + " failed " + times + ", the last time as " + id.ToString() + " on " + tracker + ": " + message);
  }
}

bool JobTable::On(const Entry&, const Started& fact) {
  identifier_ = fact.identifier;
  trackers_ = {fact.trackers.begin(), fact.trackers.end()};
  return true;
}

bool JobTable::On(const Entry& entry, Submitted fact) {
  if (jobs_.contains(fact.id) || tokens_.contains(fact.token)) return false;
  Job& job = jobs_[fact.id];
  job.id = fact.id;
  job.token = fact.token;
  job.spec = std::move(fact.spec);
  job.submitted_ms = entry.time_ms;
  job.submit_term = term_;
  job.first_index = index_;
  for (const Split& split : job.spec.splits) job.input_bytes += split.path.empty() && split.packed.empty() ? 0 : split.length;
  job.maps.resize(job.spec.splits.size());
  job.stage_maps.resize(job.spec.inner_reducers.size() + 1);
  for (const Split& split : job.spec.splits) {
    if (split.stage >= job.stage_maps.size()) job.stage_maps.resize(split.stage + 1u);
    ++job.stage_maps[split.stage];
  }
  job.stage_maps_done.resize(job.stage_maps.size());
  job.reduces.resize(job.spec.reducers);
  by_age_[index_] = unfinished_[index_] = &job;
  if (!fact.token.empty()) tokens_[fact.token] = fact.id;
  CommitWhenAllDone(job);
  return true;
}

bool JobTable::On(const Entry& entry, const TaskSucceeded& fact) {
  Job* job = Get(fact.attempt.task.job);
  TaskState* task = GetTask(job, fact.attempt.task);
  if (task == nullptr || job->phase != JobPhase::kRunning) return false;
  const uint32_t number = fact.attempt.attempt;
  if (task->FindEnded(number) != nullptr) return false;
  if (task->done) {
    // The second of two attempts that both went to the end.
    NoteNumber(*task, number);
    task->ended.push_back({number, AttemptPhase::kKilled, fact.tracker, "another attempt of the task was faster", fact.started_ms,
                           entry.time_ms, fact.output.digest});
    ++job->killed_attempts;
    return true;
  }
  if (job->WritesOutput(fact.attempt.task.kind) && task->granted != number) return false;
  NoteNumber(*task, number);
  task->done = true;
  task->winner = number;
  task->tracker = fact.tracker;
  task->output = fact.output;
  task->packed_counters = job->counter_codec.Pack(fact.counters);
  task->ended.push_back({number, AttemptPhase::kSucceeded, fact.tracker, "", fact.started_ms, entry.time_ms, fact.output.digest});
  for (const auto& [name, value] : fact.counters) AddCount(value, &job->counters[name]);
  if (fact.attempt.task.kind == TaskKind::kMap) {
    ++job->maps_done;
    ++job->stage_maps_done[job->spec.splits[fact.attempt.task.index].stage];
    if (job->spec.reducers > 0) job->events.push_back({fact.attempt.task.index, number, fact.host, fact.shuffle_port, false});
    DivideHotPartitions(*job);
  } else {
    ++job->reduces_done;
  }
  CommitWhenAllDone(*job);
  return true;
}

bool JobTable::On(const Entry& entry, const AttemptEnded& fact) {
  Job* job = Get(fact.attempt.task.job);
  TaskState* task = GetTask(job, fact.attempt.task);
  if (task == nullptr || task->FindEnded(fact.attempt.attempt) != nullptr) return false;
  NoteNumber(*task, fact.attempt.attempt);
  task->ended.push_back({fact.attempt.attempt, fact.failed ? AttemptPhase::kFailed : AttemptPhase::kKilled, fact.tracker,
                         fact.message, fact.started_ms, entry.time_ms});
  if (!task->done && task->granted == fact.attempt.attempt) {
    task->granted.reset();
    task->granted_tracker.clear();
  }
  if (fact.failed) {
    CountFailure(entry, *job, *task, fact.attempt, fact.tracker, fact.message);
  } else {
    ++job->killed_attempts;
  }
  return true;
}

bool JobTable::On(const Entry&, const CommitGranted& fact) {
  Job* job = Get(fact.attempt.task.job);
  TaskState* task = GetTask(job, fact.attempt.task);
  if (task == nullptr || job->phase != JobPhase::kRunning || task->done || task->granted) return false;
  if (task->FindEnded(fact.attempt.attempt) != nullptr) return false;
  NoteNumber(*task, fact.attempt.attempt);
  task->granted = fact.attempt.attempt;
  task->granted_tracker = fact.tracker;
  return true;
}

bool JobTable::On(const Entry& entry, const OutputLost& fact) {
  Job* job = Get(fact.attempt.task.job);
  TaskState* task = GetTask(job, fact.attempt.task);
  if (task == nullptr || job->phase != JobPhase::kRunning || job->spec.reducers == 0 || !task->done ||
      task->winner != fact.attempt.attempt || fact.attempt.task.kind != TaskKind::kMap) {
    return false;
  }
  task->done = false;
  --job->maps_done;
  --job->stage_maps_done[job->spec.splits[fact.attempt.task.index].stage];
  for (const auto& [name, value] : job->counter_codec.Unpack(task->packed_counters)) {
    int64_t& total = job->counters[name];
    SubtractCount(value, &total);
    if (total == 0) job->counters.erase(name);
  }
  task->packed_counters.clear();
  task->output = {};
  job->events.push_back({fact.attempt.task.index, fact.attempt.attempt, "", 0, true});
  for (EndedAttempt& attempt : task->ended) {
    if (attempt.number != fact.attempt.attempt) continue;
    attempt.phase = fact.failed ? AttemptPhase::kFailed : AttemptPhase::kKilled;
    attempt.message = fact.reason;
  }
  if (fact.failed) {
    CountFailure(entry, *job, *task, fact.attempt, task->tracker, fact.reason);
  } else {
    ++job->killed_attempts;
  }
  return true;
}

bool JobTable::On(const Entry& entry, const JobKilled& fact) {
  Job* job = Get(fact.job);
  if (job == nullptr || job->phase != JobPhase::kRunning) return false;
  Finish(entry, *job, JobPhase::kKilled, fact.reason);
  return true;
}

bool JobTable::On(const Entry& entry, const JobCommitted& fact) {
  Job* job = Get(fact.job);
  if (job == nullptr || job->phase != JobPhase::kCommitting) return false;
  Finish(entry, *job, fact.failure.empty() ? JobPhase::kSucceeded : JobPhase::kFailed, fact.failure);
  return true;
}

bool JobTable::On(const Entry&, const JobForgotten& fact) {
  Job* job = Get(fact.job);
  if (job == nullptr || !IsFinished(job->phase)) return false;
  tokens_.erase(job->token);
  by_age_.erase(job->first_index);
  forgotten_ = std::make_shared<const Job>(std::move(*job));
  jobs_.erase(jobs_.find(fact.job));
  return true;
}

bool JobTable::On(const Entry&, const TrackerJoined& fact) { return trackers_.insert(fact.name).second; }
bool JobTable::On(const Entry&, const TrackerLost& fact) { return trackers_.erase(fact.name) > 0; }

bool JobTable::On(const Entry&, const PriorityChanged& fact) {
  Job* job = Get(fact.job);
  if (job == nullptr || job->phase != JobPhase::kRunning) return false;
  job->spec.priority = fact.priority;
  return true;
}

}  // namespace tusk::mr::jobtracker
