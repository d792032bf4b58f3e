// What the JobTracker durably knows of a job: its specification, which tasks are done and where their output lies, how attempts
// ended, who may commit. Written by JobTable alone.
//
// Thread: jobtracker loop.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "mapreduce/jobtracker/state/counter_codec.h"
#include "mapreduce/jobtracker/state/job_spec.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

enum class JobPhase : uint8_t { kRunning, kCommitting, kSucceeded, kFailed, kKilled };
inline bool IsFinished(JobPhase phase) { return phase >= JobPhase::kSucceeded; }
std::string_view JobPhaseName(JobPhase phase);  // "RUNNING" ...

enum class AttemptPhase : uint8_t { kSucceeded, kFailed, kKilled };

struct EndedAttempt {
  uint32_t number = 0;
  AttemptPhase phase = AttemptPhase::kSucceeded;
  std::string tracker, message;
  int64_t started_ms = 0, finished_ms = 0;
  uint64_t digest = 0;  // of a map's output; 0: not known
};

struct TaskState {
  bool done = false;
  uint32_t failures = 0;
  uint32_t next_attempt = 0;  // above every number that the journal mentions
  // Only this attempt may publish; empty: the next to ask.
  std::optional<uint32_t> granted;
  std::string granted_tracker;
  // Of the attempt that succeeded, while done:
  uint32_t winner = 0;
  uint32_t event = 0;  // of a map with reducers: the index of the event that announced its output
  std::string tracker;
  TaskOutput output;
  std::string packed_counters;         // by Job::counter_codec
  std::vector<std::string> failed_on;  // trackers on which attempts failed
  std::vector<EndedAttempt> ended;

  const EndedAttempt* FindEnded(uint32_t number) const;
};

// The history of map output, as reducers read it: an index into it means the same before and after a restart. When an output is
// lost, the event that announced it is marked as lost too, so an attempt that is launched afterwards never fetches that output.
struct MapEvent {
  uint32_t map = 0, attempt = 0;
  std::string host;
  uint16_t shuffle_port = 0;
  bool lost = false;
};

// The output of a map that is not done any more, and which tasks of the next stage may have read.
struct LostOutput {
  uint64_t digest = 0;
  uint32_t events = 0;  // the length of Job::events after the loss
};

// The latest time that a map of a stage ran again and emitted other records.
struct OutputChange {
  uint32_t map = 0;
  uint32_t events = 0;  // an attempt that was launched with fewer events may have read the old records; 0: there was no change
};

struct Job {
  std::string id, token;
  JobSpec spec;
  JobPhase phase = JobPhase::kRunning;
  std::string failure;
  int64_t submitted_ms = 0, finished_ms = 0;
  uint64_t submit_term = 0;
  uint64_t first_index = 0;  // of its first journal entry
  uint64_t input_bytes = 0;  // of all splits of files
  std::vector<TaskState> maps, reduces;
  // What reducers of partitions that were cut read; the others have the partition of their number. The first part is for the
  // reducer that the partition had, the others for those behind the first spec.reducers.
  std::map<uint32_t, KeyRange> ranges;
  uint64_t hot_bytes = 0;  // of all partitions for which maps have named dividing keys, also of lost output
  uint32_t maps_done = 0, reduces_done = 0;
  std::vector<uint32_t> stage_maps, stage_maps_done;  // of each stage of maps
  uint32_t failed_attempts = 0, killed_attempts = 0;
  std::vector<MapEvent> events;
  std::map<uint32_t, LostOutput> lost_outputs;  // by map
  std::vector<OutputChange> stage_changes;      // of each stage of maps
  Counters counters;                            // of successful attempts
  CounterCodec counter_codec;

  // Of a task whose attempt writes a part of the job's output, and therefore asks before it is done.
  bool WritesOutput(TaskKind kind) const { return kind == TaskKind::kReduce || spec.reducers == 0; }
  std::vector<TaskState>& tasks(TaskKind kind) { return kind == TaskKind::kMap ? maps : reduces; }
  const std::vector<TaskState>& tasks(TaskKind kind) const { return kind == TaskKind::kMap ? maps : reduces; }
  const TaskState* Find(const TaskId& id) const;  // nullptr: no such task
  // Numbers the reducers after the maps.
  TaskId TaskAt(size_t position) const {
    if (position < maps.size()) return {id, TaskKind::kMap, static_cast<uint32_t>(position)};
    return {id, TaskKind::kReduce, static_cast<uint32_t>(position - maps.size())};
  }
  KeyRange RangeOf(uint32_t reducer) const {
    const auto found = ranges.find(reducer);
    return found == ranges.end() ? KeyRange{reducer, 0, {}} : found->second;
  }
  uint32_t PartitionsOf(size_t stage) const {
    return stage < spec.inner_reducers.size() ? spec.inner_reducers[stage] : spec.reducers;
  }
  bool IsStageDone(size_t stage) const { return stage_maps_done[stage] == stage_maps[stage]; }
  // Whether the task reads what the map emits: the maps of the next stage do, or behind the last one the reducers.
  bool Reads(const TaskId& task, const TaskId& map) const {
    const size_t next = spec.splits[map.index].stage + 1u;
    return task.kind == TaskKind::kReduce ? next == stage_maps.size() : spec.splits[task.index].stage == next;
  }
  // Returns the tasks that read what the maps of this stage emit.
  std::vector<TaskId> ReadersOf(size_t stage) const;
  // Returns why the result of an attempt does not fit the map output that the job has now, or an empty text.
  std::string WhyInputIsStale(const TaskId& task, uint32_t events_at_launch) const;
  // Maps of a later stage have none until the stage before is done.
  bool HasInput(const TaskId& task) const {
    return task.kind == TaskKind::kReduce || stage_maps.size() == 1 || spec.splits[task.index].stage == 0 ||
           IsStageDone(spec.splits[task.index].stage - 1u);
  }
};

}  // namespace tusk::mr::jobtracker
