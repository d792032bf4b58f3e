#include "mapreduce/jobtracker/job_record.h"

#include <algorithm>

#include "mapreduce/protocol/stages.h"

namespace tusk::mr::jobtracker {
namespace {

using history::AttemptRecord;
using history::Outcome;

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

// The bytes of a stage's output for each of its partitions; none while maps are missing, or where adding them up would hold up
// the loop.
std::vector<uint64_t> BytesOfPartitions(const Job& job, size_t stage) {
  constexpr size_t kMaxSums = 20'000'000;
  const size_t partitions = stage < job.spec.inner_reducers.size() ? job.spec.inner_reducers[stage] : job.spec.reducers;
  const MapRange maps = MapsOfStage(job.spec.splits, stage);
  if (!job.IsStageDone(stage) || maps.size() * partitions > kMaxSums) return {};
  std::vector<uint64_t> bytes(partitions);
  for (uint32_t map = maps.begin; map < maps.end; ++map) {
    const std::vector<uint64_t>& its = job.maps[map].output.partition_bytes;
    for (size_t i = 0; i < std::min(its.size(), bytes.size()); ++i) bytes[i] += its[i];
  }
  return bytes;
}

}  // namespace

history::JobSummary SummaryOf(const Engine& engine, const Job& job) {
  history::JobSummary summary;
  summary.id = job.id;
  summary.name = job.spec.name;
  summary.user = job.spec.user;
  summary.output = job.spec.output;
  summary.queue = job.spec.queue_name();
  summary.priority = job.spec.priority_name();
  summary.failure = job.failure;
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

history::JobRecord RecordOf(const Engine& engine, const Job& job) {
  history::JobRecord record{SummaryOf(engine, job), {}};
  const Places places(engine.trackers());
  std::vector<std::vector<uint64_t>> passed;
  for (size_t stage = 0; stage < job.stage_maps.size(); ++stage) passed.push_back(BytesOfPartitions(job, stage));
  record.tasks.reserve(job.maps.size() + job.reduces.size());
  for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) {
    for (uint32_t index = 0; index < job.tasks(kind).size(); ++index) {
      const TaskState& state = job.tasks(kind)[index];
      history::TaskRecord& task = record.tasks.emplace_back();
      task.kind = kind;
      task.index = index;
      task.counters = state.counters;
      const std::vector<std::string>* input = nullptr;
      if (kind == TaskKind::kMap) {
        const Split& split = job.spec.splits[index];
        task.path = split.path;
        task.offset = split.stage > 0 ? 0 : split.offset;
        task.length = split.length;
        if (split.stage > 0 && split.offset < passed[split.stage - 1u].size())
          task.length = passed[split.stage - 1u][split.offset];
        input = &split.hosts;
      } else if (const auto read = state.counters.find("REDUCE_SHUFFLE_BYTES"); job.ranges.contains(index)) {
        task.length = read == state.counters.end() ? 0 : static_cast<uint64_t>(read->second);
      } else if (!passed.back().empty()) {
        task.length = passed.back()[index];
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
    }
  }
  for (const AttemptId& id : engine.running().OfJob(job.id)) {
    const size_t at = id.task.index + (id.task.kind == TaskKind::kReduce ? job.maps.size() : 0);
    if (at >= record.tasks.size()) continue;
    const RunningAttempt& running = *engine.running().Find(id);
    AttemptRecord& attempt = record.tasks[at].attempts.emplace_back();
    attempt.number = id.attempt;
    attempt.started_ms = running.started_ms;
    attempt.progress = running.progress;
    places.Place(running.tracker, id.task.kind == TaskKind::kMap ? &job.spec.splits[id.task.index].hosts : nullptr, &attempt);
  }
  return record;
}

std::optional<history::JobRecord> RecordOf(const Engine& engine, const std::string& id) {
  const Job* job = engine.table().Find(id);
  return job == nullptr ? std::nullopt : std::optional(RecordOf(engine, *job));
}

}  // namespace tusk::mr::jobtracker
