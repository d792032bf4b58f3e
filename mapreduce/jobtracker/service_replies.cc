// The parts of replies that describe jobs, attempts and trackers.
#include "mapreduce/jobtracker/service.h"

namespace tusk::mr::jobtracker {
namespace {

// A reply has at most 64 MiB, and the loop waits while it is made.
constexpr size_t kMaxAttemptsPerReply = 300'000, kAttemptsPerPage = 5000;

wire::JobState ShownState(JobPhase phase) {
  switch (phase) {
    case JobPhase::kRunning: return wire::JobState::RUNNING;
    case JobPhase::kCommitting: return wire::JobState::COMMITTING;
    case JobPhase::kSucceeded: return wire::JobState::SUCCEEDED;
    case JobPhase::kFailed: return wire::JobState::FAILED;
    case JobPhase::kKilled: return wire::JobState::KILLED;
  }
  return wire::JobState::FAILED;
}

wire::AttemptState ShownState(AttemptPhase phase) {
  switch (phase) {
    case AttemptPhase::kSucceeded: return wire::AttemptState::SUCCEEDED;
    case AttemptPhase::kFailed: return wire::AttemptState::FAILED;
    case AttemptPhase::kKilled: return wire::AttemptState::KILLED;
  }
  return wire::AttemptState::KILLED;
}

std::string LogUrl(const Engine& engine, const std::string& tracker, const AttemptId& attempt) {
  const Tracker* known = engine.trackers().Find(tracker);
  if (known == nullptr || known->http_port == 0) return {};
  return "http://" + known->host + ":" + std::to_string(known->http_port) + "/logs/" + attempt.ToString() + "/stderr";
}

// Lists the ended attempts of the tasks at the positions [begin, end), and then those in `running`.
void ListAttempts(const Engine& engine, const Job& job, size_t begin, size_t end, const std::vector<AttemptId>& running,
                  wire::AttemptsReply::Builder to) {
  size_t count = running.size();
  for (size_t at = begin; at < end; ++at) count += job.Find(job.TaskAt(at))->ended.size();
  auto list = to.initAttempts(static_cast<unsigned>(count));
  unsigned next = 0;
  for (size_t at = begin; at < end; ++at) {
    const TaskId task = job.TaskAt(at);
    for (const EndedAttempt& ended : job.Find(task)->ended) {
      const AttemptId id{task, ended.number};
      auto attempt = list[next++];
      attempt.setId(id.ToString());
      attempt.setState(ShownState(ended.phase));
      attempt.setTracker(ended.tracker);
      attempt.setLogUrl(LogUrl(engine, ended.tracker, id));
      attempt.setProgress(ended.phase == AttemptPhase::kSucceeded ? 1 : 0);
      attempt.setStartedMs(ended.started_ms);
      attempt.setFinishedMs(ended.finished_ms);
      attempt.setMessage(ended.message);
    }
  }
  for (const AttemptId& id : running) {
    const RunningAttempt* from = engine.running().Find(id);
    auto attempt = list[next++];
    attempt.setId(id.ToString());
    attempt.setState(from->commit_pending ? wire::AttemptState::COMMIT_PENDING : wire::AttemptState::RUNNING);
    attempt.setTracker(from->tracker);
    attempt.setLogUrl(LogUrl(engine, from->tracker, id));
    attempt.setProgress(from->progress);
    attempt.setStartedMs(from->started_ms);
  }
}

void FillDrain(const Engine& engine, const std::string& tracker, int64_t wall_ms, wire::ClusterStatusReply::Drain::Builder to) {
  const DrainProgress progress = engine.ProgressOfDrain(tracker, wall_ms);
  to.setIsDrained(progress.is_drained);
  to.setDeadlineMs(engine.table().drains().at(tracker).deadline_ms);
  auto streams = to.initStreams(static_cast<unsigned>(progress.streams.size()));
  for (unsigned i = 0; i < streams.size(); ++i) streams.set(i, progress.streams[i]);
  auto jobs = to.initJobs(static_cast<unsigned>(progress.jobs.size()));
  for (unsigned i = 0; i < jobs.size(); ++i) jobs.set(i, progress.jobs[i]);
}

}  // namespace

void FillListedStatus(const Engine& engine, const Job& job, wire::JobStatus::Builder to) {
  to.setId(job.id);
  to.setName(job.spec.name);
  to.setUser(job.spec.user);
  to.setState(ShownState(job.phase));
  to.setMaps(static_cast<uint32_t>(job.maps.size()));
  to.setMapsDone(job.maps_done);
  to.setReduces(static_cast<uint32_t>(job.reduces.size()));
  to.setReducesDone(job.reduces_done);
  to.setMapProgress(static_cast<float>(engine.ProgressOf(job, TaskKind::kMap)));
  to.setReduceProgress(static_cast<float>(engine.ProgressOf(job, TaskKind::kReduce)));
  to.setSubmittedMs(job.submitted_ms);
  to.setFinishedMs(job.finished_ms);
  to.setFailedAttempts(job.failed_attempts);
  to.setKilledAttempts(job.killed_attempts);
  to.setRunningAttempts(engine.running().CountOfJob(job.id));
  to.setQueue(job.spec.queue_name());
  to.setPriority(job.spec.priority_name());
}

void FillStatus(const Engine& engine, const Job& job, wire::JobStatus::Builder to) {
  FillListedStatus(engine, job, to);
  to.setFailure(job.failure);
  to.setOutput(job.spec.output);
  to.setInputBytes(job.input_bytes);
}

Status FillAttempts(const Engine& engine, const Job& job, wire::AttemptsReply::Builder to) {
  const size_t tasks = job.maps.size() + job.reduces.size();
  if (tasks + job.failed_attempts + job.killed_attempts > kMaxAttemptsPerReply) {
    return ResourceExhausted(job.id + " has too many attempts for one reply; list them with a current version of `tusk job`");
  }
  ListAttempts(engine, job, 0, tasks, engine.running().OfJob(job.id), to);
  return OkStatus();
}

void FillAttemptsPage(const Engine& engine, const Job& job, const TaskId& first, wire::AttemptsReply::Builder to) {
  const size_t begin =
      first.kind == TaskKind::kMap ? std::min<size_t>(first.index, job.maps.size()) : job.maps.size() + first.index;
  std::vector<AttemptId> running;
  size_t end = begin;
  for (size_t ended = 0; end < job.maps.size() + job.reduces.size() && ended + running.size() < kAttemptsPerPage; ++end) {
    const TaskId task = job.TaskAt(end);
    ended += job.Find(task)->ended.size();
    for (AttemptId& id : engine.running().OfTask(task)) running.push_back(std::move(id));
  }
  ListAttempts(engine, job, begin, end, running, to);
}

void FillTrackers(const Engine& engine, int64_t wall_ms, wire::ClusterStatusReply::Builder to) {
  const auto aside = engine.trackers().SetAside(wall_ms, engine.table().drains());
  auto list = to.initTrackers(static_cast<unsigned>(engine.trackers().all().size()));
  unsigned next = 0;
  for (const auto& [name, tracker] : engine.trackers().all()) {
    auto entry = list[next++];
    entry.setName(name);
    entry.setHost(tracker.host);
    entry.setRpcPort(tracker.rpc_port);
    entry.setHttpPort(tracker.http_port);
    entry.setAlive(tracker.alive);
    entry.setMapSlots(tracker.map_slots);
    entry.setReduceSlots(tracker.reduce_slots);
    entry.setRunning(engine.running().Count(name, TaskKind::kMap) + engine.running().Count(name, TaskKind::kReduce));
    entry.setFailures(tracker.failures);
    const bool is_draining = engine.table().drains().contains(name);
    entry.setSetAside(aside.contains(name) || is_draining || tracker.has_no_disk);
    entry.setDiskProblem(tracker.disk_problem);
    entry.setHasNoDisk(tracker.has_no_disk);
    if (is_draining) FillDrain(engine, name, wall_ms, entry.initDrain());
  }
  to.setRunningJobs(static_cast<uint32_t>(engine.table().unfinished().size()));
}

}  // namespace tusk::mr::jobtracker
