#include "mapreduce/jobtracker/job_record.h"

#include <algorithm>

#include "mapreduce/jobtracker/state/hot_partitions.h"
#include "mapreduce/protocol/stages.h"

namespace tusk::mr::jobtracker {
namespace {

using history::AttemptRecord;
using history::Outcome;

Outcome OutcomeOf(AttemptPhase phase) {
  switch (phase) {
    case AttemptPhase::kSucceeded: return Outcome::kSucceeded;
    case AttemptPhase::kFailed: return Outcome::kFailed;
    case AttemptPhase::kKilled: return Outcome::kKilled;
  }
  return Outcome::kFailed;
}

// Where trackers are, and which racks hosts are in.
class Places {
 public:
  explicit Places(const TrackerTable& trackers) : trackers_(trackers) {
    for (const auto& [name, tracker] : trackers.all()) racks_[tracker.host] = tracker.rack;
  }

  void Place(const std::string& tracker, const std::vector<std::string>* input, AttemptRecord* attempt) const {
    attempt->tracker = tracker;
    const Tracker* known = trackers_.Find(tracker);
    if (known == nullptr) return;
    attempt->host = known->host;
    attempt->http_port = known->http_port;
    if (input != nullptr && !input->empty()) attempt->locality = Nearest(*known, *input);
  }

 private:
  history::Locality Nearest(const Tracker& tracker, const std::vector<std::string>& input) const {
    if (std::find(input.begin(), input.end(), tracker.host) != input.end()) return history::Locality::kNode;
    const bool same_rack = std::any_of(input.begin(), input.end(), [&](const std::string& host) {
      const auto rack = racks_.find(host);
      return rack != racks_.end() && rack->second == tracker.rack;
    });
    return same_rack ? history::Locality::kRack : history::Locality::kRemote;
  }

  const TrackerTable& trackers_;
  std::map<std::string, std::string> racks_;
};

std::vector<uint64_t> BytesOfPartitions(const Job& job, size_t stage) {
  if (!job.IsStageDone(stage) || PartitionSampleInterval(job, stage) > 1) return {};
  const MapRange maps = MapsOfStage(job.spec.splits, stage);
  std::vector<uint64_t> bytes(job.PartitionsOf(stage));
  for (uint32_t map = maps.begin; map < maps.end; ++map) {
    const std::vector<uint64_t>& its = job.maps[map].output.partition_bytes;
    for (size_t i = 0; i < std::min(its.size(), bytes.size()); ++i) bytes[i] += its[i];
  }
  return bytes;
}

history::TaskRecord TaskRecordOf(const Engine& engine, const Job& job, const PartitionSizes& sizes, const Places& places,
                                 const TaskId& id) {
  const TaskState& state = job.tasks(id.kind)[id.index];
  history::TaskRecord task;
  task.kind = id.kind;
  task.index = id.index;
  task.counters = job.counter_codec.Unpack(state.packed_counters);
  const std::vector<std::string>* input = nullptr;
  if (id.kind == TaskKind::kMap) {
    const Split& split = job.spec.splits[id.index];
    task.path = split.path;
    task.offset = split.stage > 0 ? 0 : split.offset;
    task.length = split.length;
    if (split.stage > 0 && split.offset < sizes[split.stage - 1u].size()) task.length = sizes[split.stage - 1u][split.offset];
    input = &split.hosts;
  } else if (job.ranges.contains(id.index) || id.index >= sizes.back().size()) {
    task.length = static_cast<uint64_t>(task.Count("REDUCE_SHUFFLE_BYTES"));
  } else {
    task.length = sizes.back()[id.index];
  }
  for (const EndedAttempt& ended : state.ended) {
    AttemptRecord& attempt = task.attempts.emplace_back();
    attempt.number = ended.number;
    attempt.outcome = OutcomeOf(ended.phase);
    attempt.started_ms = ended.started_ms;
    attempt.finished_ms = ended.finished_ms;
    attempt.message = ended.message;
    attempt.digest = ended.digest;
    places.Place(ended.tracker, input, &attempt);
  }
  for (const AttemptId& attempt_id : engine.running().OfTask(id)) {
    const RunningAttempt& running = *engine.running().Find(attempt_id);
    AttemptRecord& attempt = task.attempts.emplace_back();
    attempt.number = attempt_id.attempt;
    attempt.started_ms = running.started_ms;
    attempt.progress = running.progress;
    places.Place(running.tracker, input, &attempt);
  }
  return task;
}

}  // namespace

Outcome OutcomeOf(JobPhase phase) {
  switch (phase) {
    case JobPhase::kRunning:
    case JobPhase::kCommitting: return Outcome::kRunning;
    case JobPhase::kSucceeded: return Outcome::kSucceeded;
    case JobPhase::kFailed: return Outcome::kFailed;
    case JobPhase::kKilled: return Outcome::kKilled;
  }
  return Outcome::kFailed;
}

history::JobSummary SummaryOf(const Engine& engine, const Job& job) {
  history::JobSummary summary;
  summary.id = job.id;
  summary.name = job.spec.name;
  summary.user = job.spec.user;
  summary.output = job.spec.output;
  summary.queue = job.spec.queue_name();
  summary.priority = job.spec.priority_name();
  summary.failure = job.failure;
  summary.waiting = engine.WhyWaiting(job);
  summary.outcome = OutcomeOf(job.phase);
  summary.submitted_ms = job.submitted_ms;
  summary.finished_ms = job.finished_ms;
  summary.maps = static_cast<uint32_t>(job.maps.size());
  summary.maps_done = job.maps_done;
  summary.reduces = static_cast<uint32_t>(job.reduces.size());
  summary.reduces_done = job.reduces_done;
  summary.failed_attempts = job.failed_attempts;
  summary.killed_attempts = job.killed_attempts;
  for (const auto& [name, tracker] : engine.trackers().all()) {
    if (!tracker.alive) continue;
    ++summary.trackers;
    summary.map_slots += tracker.map_slots;
    summary.reduce_slots += tracker.reduce_slots;
  }
  summary.arguments = job.spec.arguments;
  summary.counters = job.counters;
  return summary;
}

PartitionSizes PartitionSizesOf(const Job& job) {
  PartitionSizes sizes;
  for (size_t stage = 0; stage < job.stage_maps.size(); ++stage) sizes.push_back(BytesOfPartitions(job, stage));
  return sizes;
}

std::vector<history::TaskRecord> TaskRecordsOf(const Engine& engine, const Job& job, const PartitionSizes& sizes, size_t begin,
                                               size_t end) {
  const Places places(engine.trackers());
  std::vector<history::TaskRecord> tasks;
  tasks.reserve(end - begin);
  for (size_t at = begin; at < end; ++at) tasks.push_back(TaskRecordOf(engine, job, sizes, places, job.TaskAt(at)));
  return tasks;
}

history::JobRecord RecordOf(const Engine& engine, const Job& job) {
  return {SummaryOf(engine, job), TaskRecordsOf(engine, job, PartitionSizesOf(job), 0, job.maps.size() + job.reduces.size())};
}

}  // namespace tusk::mr::jobtracker
