#include "mapreduce/jobtracker/state/job_table.h"

#include <glog/logging.h>

#include <algorithm>

#include "mapreduce/jobtracker/state/hot_partitions.h"

#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/stages.h"

namespace tusk::mr::jobtracker {
namespace {

std::string TaskName(const TaskId& id) {
  return (id.kind == TaskKind::kMap ? "map task " : "reduce task ") + std::to_string(id.index);
}

void NoteNumber(TaskState& task, uint32_t number) { task.next_attempt = std::max(task.next_attempt, number + 1); }

// Takes back the success of a task, with its counters and files. A map's output is announced as lost.
void Withdraw(Job& job, const TaskId& id, AttemptPhase phase, const std::string& reason) {
  TaskState& task = job.tasks(id.kind)[id.index];
  CHECK(task.done);
  task.done = false;
  task.granted.reset();
  task.granted_tracker.clear();
  for (const auto& [name, value] : job.counter_codec.Unpack(task.packed_counters)) {
    int64_t& total = job.counters[name];
    SubtractCount(value, &total);
    if (total == 0) job.counters.erase(name);
  }
  task.packed_counters.clear();
  if (id.kind == TaskKind::kMap) {
    --job.maps_done;
    --job.stage_maps_done[job.spec.splits[id.index].stage];
    job.events[task.event].lost = true;
    job.events.push_back({id.index, task.winner, "", 0, true});
    job.lost_outputs[id.index] = {task.output.digest, static_cast<uint32_t>(job.events.size())};
  } else {
    --job.reduces_done;
  }
  task.output = {};
  for (EndedAttempt& attempt : task.ended) {
    if (attempt.number != task.winner) continue;
    attempt.phase = phase;
    attempt.message = reason;
  }
}

// A map has run again. If its records differ, no task may keep what it has made of the old ones: some records would be in no
// task's result, and others in two. Where those tasks are maps, their own new output is compared in turn.
void WithdrawReadersIfChanged(Job& job, const TaskSucceeded& fact) {
  const uint32_t map = fact.attempt.task.index;
  const auto lost = job.lost_outputs.extract(map);
  if (lost.empty() || !fact.events_at_launch) return;
  if (fact.output.digest != 0 && fact.output.digest == lost.mapped().digest) return;
  const size_t stage = job.spec.splits[map].stage;
  // No reader has succeeded since a later loss was found to be a change, because this map's output was missing all that time.
  if (job.stage_changes[stage].events >= lost.mapped().events) return;
  job.stage_changes[stage] = {map, lost.mapped().events};
  for (const TaskId& reader : job.ReadersOf(stage)) {
    if (!job.Find(reader)->done) continue;
    Withdraw(job, reader, AttemptPhase::kKilled, job.WhyInputIsStale(reader, 0));
    ++job.killed_attempts;
  }
}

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

std::vector<TaskId> Job::ReadersOf(size_t stage) const {
  const bool is_last = stage + 1 == stage_maps.size();
  const MapRange range = is_last ? MapRange{0, static_cast<uint32_t>(reduces.size())} : MapsOfStage(spec.splits, stage + 1);
  std::vector<TaskId> readers;
  for (uint32_t i = range.begin; i < range.end; ++i) readers.push_back({id, is_last ? TaskKind::kReduce : TaskKind::kMap, i});
  return readers;
}

std::string Job::WhyInputIsStale(const TaskId& task, uint32_t events_at_launch) const {
  if (task.kind == TaskKind::kMap && stage_maps.size() == 1) return {};
  const size_t stages_before = task.kind == TaskKind::kReduce ? stage_maps.size() : spec.splits[task.index].stage;
  if (stages_before == 0) return {};
  const OutputChange& change = stage_changes[stages_before - 1];
  if (events_at_launch >= change.events) return {};
  return "map " + std::to_string(change.map) + ", whose output it reads, ran again and emitted other records";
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

const Job* JobTable::Find(std::string_view id) const { return jobs_.Find(id); }

const Job* JobTable::FindByToken(std::string_view token) const {
  const auto found = tokens_.find(token);
  return found == tokens_.end() ? nullptr : Find(found->second);
}

Job* JobTable::Get(std::string_view id) { return jobs_.Find(id); }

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

// This is the last chance: once each map has succeeded, a reducer may have all their output, even if some has been lost since.
void JobTable::DivideHotPartitions(Job& job, std::optional<uint32_t> reduce_slots) {
  if (job.spec.hot_partition_bytes == 0 || job.maps_done + job.lost_outputs.size() != job.maps.size()) return;
  if (!reduce_slots && (job.spec.reducers < 2 || job.events.size() != job.maps.size())) return;
  for (auto& [partition, cuts] : CutHotPartitions(job, reduce_slots.value_or(1))) {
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
  drains_ = fact.drains;
  queues_ = fact.queues;
  return true;
}

bool JobTable::On(const Entry& entry, Submitted fact) {
  if (jobs_.Find(fact.id) != nullptr || tokens_.contains(fact.token)) return false;
  Job& job = jobs_.FindOrAdd(fact.id);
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
  job.stage_changes.resize(job.stage_maps.size());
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
  if (std::string why = job->WhyInputIsStale(fact.attempt.task, fact.events_at_launch.value_or(UINT32_MAX)); !why.empty()) {
    return On(entry, AttemptEnded{fact.attempt, fact.tracker, false, std::move(why), fact.started_ms});
  }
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
    task->event = static_cast<uint32_t>(job->events.size());
    if (job->spec.reducers > 0) job->events.push_back({fact.attempt.task.index, number, fact.host, fact.shuffle_port, false});
    job->hot_bytes += HotBytesOf(*job, fact.attempt.task.index, fact.output);
    const bool is_first_success = !job->lost_outputs.contains(fact.attempt.task.index);
    WithdrawReadersIfChanged(*job, fact);
    if (is_first_success) DivideHotPartitions(*job, fact.reduce_slots);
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
  Withdraw(*job, fact.attempt.task, fact.failed ? AttemptPhase::kFailed : AttemptPhase::kKilled, fact.reason);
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
  jobs_.Erase(fact.job);
  return true;
}

bool JobTable::On(const Entry&, const TrackerJoined& fact) { return trackers_.insert(fact.name).second; }
bool JobTable::On(const Entry&, const TrackerLost& fact) { return trackers_.erase(fact.name) > 0; }

bool JobTable::On(const Entry&, const DrainChanged& fact) {
  if (!fact.drain) return drains_.erase(fact.tracker) > 0;
  drains_[fact.tracker] = *fact.drain;
  return true;
}

bool JobTable::On(const Entry&, const QueuesChanged& fact) {
  queues_ = fact.queues;
  return true;
}

bool JobTable::On(const Entry&, const PriorityChanged& fact) {
  Job* job = Get(fact.job);
  if (job == nullptr || job->phase != JobPhase::kRunning) return false;
  job->spec.priority = fact.priority;
  return true;
}

}  // namespace tusk::mr::jobtracker
