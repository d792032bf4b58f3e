// The trackers' side of the engine: registration, reports of attempts, commit permission, fetch failures, loss.
// Of a TaskTracker that starts anew the attempts count as killed and the map output as lost; those maps run again.
#include <algorithm>

#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/jobtracker/state/hot_partitions.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr uint32_t kFetchReports = 3;          // from one reducer alone
constexpr size_t kDistinctFetchReporters = 2;  // or from as many reducers
// A lost tracker costs an entry for each map that it held. Beyond so many entries, further trackers wait for the next tick, so that
// the loss of a rack neither holds up the loop nor overfills the log's queue.
constexpr size_t kMaxLossesPerTick = 10'000;

bool IsPlainRelativePath(std::string_view path) {
  const std::string enclosed = "/" + std::string(path) + "/";
  const auto has = [&enclosed](std::string_view part) { return enclosed.find(part) != std::string::npos; };
  return !has("//") && !has("/./") && !has("/../");
}

}  // namespace

std::vector<std::string> Engine::Register(TrackerInfo info, const std::vector<AttemptId>& running,
                                          const std::vector<AttemptId>& finished_maps, TimePoint now, int64_t wall_ms,
                                          const RegistrationDetails& details) {
  const std::string name = info.name;
  const Tracker* known = trackers_.FindAlive(name);
  // The same request once more: its reply was lost. What was launched since is not in its lists.
  const bool repeated = known != nullptr && known->instance == info.instance;
  trackers_.Register(std::move(info), now);
  stale_slots_.insert(name);
  next_round_ = {};
  aside_is_stale_ = true;
  std::set<std::string> forget;
  for (const std::string& id : details.jobs) {
    const Job* job = table_.Find(id);
    if (job == nullptr || IsFinished(job->phase)) {
      forget.insert(id);
    } else {
      RunOf(*job).trackers.insert(name);
    }
  }
  std::set<AttemptId> still_running, still_finished;
  for (const AttemptId& id : finished_maps) {
    const Job* job = table_.Find(id.task.job);
    if (job == nullptr || IsFinished(job->phase)) {
      forget.insert(id.task.job);
    } else {
      still_finished.insert(id);
      RunOf(*job).trackers.insert(name);
    }
  }
  for (size_t i = 0; i < running.size(); ++i) {
    const AttemptId& id = running[i];
    const Job* job = table_.Find(id.task.job);
    const TaskState* task = job == nullptr ? nullptr : job->Find(id.task);
    if (task == nullptr || IsFinished(job->phase)) {
      forget.insert(id.task.job);
      continue;
    }
    still_running.insert(id);
    JobRun& run = RunOf(*job);
    run.trackers.insert(name);
    if (task->FindEnded(id.attempt) != nullptr) continue;  // its report was journaled, the answer to it lost
    const int64_t age_ms = i < details.running_ms.size() ? details.running_ms[i] : 0;
    if (running_.Find(id) == nullptr) AddRunning(id, {.tracker = name, .started_ms = wall_ms - age_ms, .progress_unknown = true});
    run.pending.Remove(id.task.kind, id.task.index);
    MarkClaimsStale(run);
    uint32_t& next = run.next_attempt[TaskKey(id.task)];
    next = std::max(next, id.attempt + 1);
    Touch(job->id);
  }
  newly_dead_.erase(name);
  const bool was_awaited = awaited_.erase(name) > 0;
  if (was_awaited && awaited_.empty()) MarkAllClaimsStale();
  if (!repeated) {
    LoseTracker(name, "TaskTracker " + name + " started again without it", still_running, still_finished);
    if (!was_awaited) facts_.push_back(TrackerJoined{name});
  }
  return {forget.begin(), forget.end()};
}

bool Engine::Heartbeat(std::string_view tracker, uint64_t instance, const std::vector<AttemptUpdate>& updates, TimePoint now) {
  if (const Tracker* known = trackers_.Find(tracker); known != nullptr && known->suspect) {
    stale_slots_.insert(known->name);
    next_round_ = {};
  }
  if (!trackers_.Heard(tracker, instance, now)) return false;
  for (const AttemptUpdate& update : updates) Update(tracker, update);
  return true;
}

void Engine::NoteDisks(std::string_view tracker, const DiskReport& report) {
  const Tracker& known = *trackers_.Find(tracker);
  if (known.has_no_disk != report.has_no_disk) {
    stale_slots_.insert(known.name);
    next_round_ = {};
  }
  trackers_.SetDisks(tracker, report.problem, report.has_no_disk);
  for (const AttemptId& id : report.lost_maps) {
    const Job* job = table_.Find(id.task.job);
    const TaskState* task = job == nullptr || job->spec.reducers == 0 ? nullptr : job->Find(id.task);
    if (task == nullptr || !task->done || task->winner != id.attempt || task->tracker != tracker) continue;
    facts_.push_back(OutputLost{id, false, "its output was on a disk of " + known.name + " that has failed"});
  }
}

void Engine::Update(std::string_view tracker, const AttemptUpdate& update) {
  using State = AttemptUpdate::State;
  const Job* job = table_.Find(update.attempt.task.job);
  RunningAttempt* running = running_.Find(update.attempt);
  const bool live = update.state == State::kRunning || update.state == State::kCommitPending;
  if (running == nullptr || running->tracker != tracker || job == nullptr) {
    // Given up here, for example because its launch seemed to fail: it must not go on there.
    if (live)
      commands_.push_back({Command::Kind::kKill, std::string(tracker), update.attempt, "the JobTracker gave this attempt up"});
    return;
  }
  switch (update.state) {
    case State::kRunning:
    case State::kCommitPending: {
      const bool pending = update.state == State::kCommitPending;
      if (running->progress != update.progress || running->commit_pending != pending) Touch(job->id);
      const auto waits = [&] {
        return update.attempt.task.kind == TaskKind::kReduce && WaitsForMaps(RunOf(*job), update.attempt);
      };
      const bool was_waiting = waits();
      running->progress = update.progress;
      running->commit_pending = pending;
      running->progress_unknown = false;
      if (was_waiting != waits()) stale_slots_.insert(running->tracker);
      running_.CountProgress(update.attempt, job->Find(update.attempt.task)->done ? 0 : update.progress);
      if (std::string why = WhySuperseded(*job, update.attempt); !why.empty()) {
        commands_.push_back({Command::Kind::kKill, running->tracker, update.attempt, std::move(why)});
      }
      return;
    }
    case State::kSucceeded: return Succeeded(*job, *running, update);
    case State::kFailed:
    case State::kKilled:
      facts_.push_back(
          AttemptEnded{update.attempt, running->tracker, update.state == State::kFailed, update.message, running->started_ms});
      return;
  }
}

// Orders to kill are not journaled, and end with their leader. A new leader also adopts attempts that it has already replaced,
// when their tracker comes back late. So each report is checked.
std::string Engine::WhySuperseded(const Job& job, const AttemptId& id) const {
  if (job.Find(id.task)->done) return "another attempt of the task succeeded";
  if (!job.HasInput(id.task)) return "the output of a map that it reads was lost";
  // Of two attempts that never end, neither would win.
  if (job.spec.endless() && running_.OfTask(id.task).back() != id) return "a later attempt of the task runs";
  return job.WhyInputIsStale(id.task, running_.Find(id)->events_at_launch);
}

void Engine::Succeeded(const Job& job, const RunningAttempt& running, const AttemptUpdate& update) {
  const AttemptId& id = update.attempt;
  const TaskState* task = job.Find(id.task);
  const auto refuse = [&](const std::string& why) {
    facts_.push_back(AttemptEnded{id, running.tracker, true, why, running.started_ms});
  };
  if (task == nullptr) return;
  if (job.WritesOutput(id.task.kind) && task->granted != id.attempt) {
    return refuse("reported success without permission to commit");
  }
  // The output comes from user code's process: it may name only its own files.
  const std::string folder = options_.staging + "/jobs/" + job.id + "/" + id.ToString() + "/";
  std::vector<NamedFile> files = update.output.named;
  if (job.WritesOutput(id.task.kind) && !update.output.file.empty()) files.push_back({update.output.file, update.output.name});
  for (const auto& [file, name] : files) {
    if (!file.starts_with(folder) || file.find("/../") != std::string::npos) {
      return refuse("reported the output file " + file + ", which is not in its own folder " + folder);
    }
    if (!IsPlainRelativePath(name)) {
      return refuse("reported an output file with the unusable name \"" + name + "\"");
    }
  }
  const Tracker* tracker = trackers_.Find(running.tracker);
  TaskSucceeded fact{id,
                     running.tracker,
                     tracker == nullptr ? "" : tracker->host,
                     tracker == nullptr ? uint16_t{0} : tracker->shuffle_port,
                     running.started_ms,
                     update.output,
                     update.counters,
                     running.events_at_launch};
  if (id.task.kind == TaskKind::kMap) {
    SamplePartitionSizes(job, id.task.index, &fact.output);
    if (NeedsReduceSlots(job, id.task.index, fact.output)) fact.reduce_slots = CountReduceSlotsFor(job);
  }
  facts_.push_back(std::move(fact));
}

CommitAnswer Engine::CanCommit(const AttemptId& id) {
  const Job* job = table_.Find(id.task.job);
  const TaskState* task = job == nullptr ? nullptr : job->Find(id.task);
  if (task == nullptr || task->FindEnded(id.attempt) != nullptr) {
    // The one that was granted, succeeded, and asks again because the answer was lost.
    return task != nullptr && task->done && task->winner == id.attempt ? CommitAnswer::kGranted : CommitAnswer::kRefused;
  }
  if (job->phase != JobPhase::kRunning || task->done) return CommitAnswer::kRefused;
  if (task->granted) return task->granted == id.attempt ? CommitAnswer::kGranted : CommitAnswer::kRefused;
  const RunningAttempt* running = running_.Find(id);
  if (running == nullptr) return waiting_for_trackers() ? CommitAnswer::kNotYetKnown : CommitAnswer::kRefused;
  facts_.push_back(CommitGranted{id, running->tracker});
  return CommitAnswer::kAskJournal;
}

bool Engine::IsGranted(const AttemptId& id) const {
  const Job* job = table_.Find(id.task.job);
  const TaskState* task = job == nullptr ? nullptr : job->Find(id.task);
  return task != nullptr && job->phase == JobPhase::kRunning && task->granted == id.attempt;
}

void Engine::FetchFailed(const AttemptId& reducer, const AttemptId& map, const std::string& message) {
  const Job* job = table_.Find(map.task.job);
  const TaskState* task = job == nullptr ? nullptr : job->Find(map.task);
  if (task == nullptr || map.task.kind != TaskKind::kMap || job->phase != JobPhase::kRunning || !task->done ||
      task->winner != map.attempt) {
    return;  // an old report: the event `lost`, and the new output, are on their way to the reducer
  }
  FetchReports& reports = RunOf(*job).fetch_reports[map];
  reports.reducers.insert(reducer);
  ++reports.count;
  // Without stages, the readers are the reducers, which need not be listed.
  size_t readers = running_.CountOfJob(job->id, TaskKind::kReduce);
  if (job->stage_maps.size() > 1) {
    readers = static_cast<size_t>(
        std::ranges::count_if(running_.OfJob(job->id), [&](const AttemptId& id) { return job->Reads(id.task, map.task); }));
  }
  // While trackers are awaited, some readers may not be known yet.
  const size_t needed =
      waiting_for_trackers() ? kDistinctFetchReporters : std::clamp<size_t>(readers, 1, kDistinctFetchReporters);
  const Tracker* tracker = trackers_.FindAlive(task->tracker);
  // A tracker that has not registered with this leader yet is judged when it does, or when the wait for it ends.
  if (tracker == nullptr && awaited_.contains(task->tracker)) return;
  const bool unreachable = tracker == nullptr || tracker->suspect;
  if (!unreachable && reports.reducers.size() < needed && reports.count < kFetchReports) return;
  // After the deadline of a drain, the tracker may be stopped at any moment.
  const bool is_failure = !unreachable && !table_.drains().contains(task->tracker);
  facts_.push_back(OutputLost{map, is_failure, "its output could not be fetched: " + message});
}

void Engine::LaunchFailed(std::string_view tracker, const std::vector<AttemptId>& attempts, const Status& why) {
  trackers_.Suspect(tracker);
  stale_slots_.emplace(tracker);
  for (const AttemptId& id : attempts) {
    const RunningAttempt* running = running_.Find(id);
    if (running == nullptr || running->tracker != tracker) continue;
    facts_.push_back(AttemptEnded{id, running->tracker, false,
                                  "TaskTracker " + running->tracker + " could not be told to start it: " + why.message(),
                                  running->started_ms});
  }
}

void Engine::Unreachable(std::string_view tracker, TimePoint now) {
  const auto awaited = awaited_.find(tracker);
  if (awaited != awaited_.end()) awaited->second = std::min(awaited->second, now + 3 * options_.heartbeat);
}

void Engine::LoseTracker(const std::string& name, const std::string& why, const std::set<AttemptId>& still_running,
                         const std::set<AttemptId>& still_finished) {
  for (const AttemptId& id : running_.OfTracker(name)) {
    if (still_running.contains(id)) continue;
    facts_.push_back(AttemptEnded{id, name, false, why, running_.Find(id)->started_ms});
  }
  for (const auto& [age, job] : table_.unfinished()) {
    if (job->phase != JobPhase::kRunning) continue;
    const auto holding = RunOf(*job).holdings.find(name);
    if (holding == RunOf(*job).holdings.end()) continue;
    auto& held = holding->second;
    std::ranges::sort(held);
    held.erase(std::unique(held.begin(), held.end()), held.end());
    for (const auto& [kind, index] : held) {
      const TaskId id{job->id, kind, index};
      const TaskState& task = job->tasks(kind)[index];
      // A grant of the term before, held by an attempt that no longer runs, would block the task for ever.
      if (!task.done && task.granted && task.granted_tracker == name && !still_running.contains({id, *task.granted})) {
        facts_.push_back(AttemptEnded{{id, *task.granted}, name, false, why, 0});
      }
      if (kind == TaskKind::kMap && task.done && job->spec.reducers > 0 && task.tracker == name &&
          !still_finished.contains({id, task.winner})) {
        facts_.push_back(OutputLost{{id, task.winner}, false, why});
      }
    }
  }
}

void Engine::Tick(TimePoint now, int64_t wall_ms) {
  next_round_ = {};
  aside_is_stale_ = true;
  for (const std::string& name : trackers_.TakeDead(now)) {
    stale_slots_.insert(name);
    newly_dead_.insert(name);
  }
  while (!newly_dead_.empty() && facts_.size() < kMaxLossesPerTick) {
    const std::string name = newly_dead_.extract(newly_dead_.begin()).value();
    LoseTracker(name, "TaskTracker " + name + " was lost", {}, {});
    facts_.push_back(TrackerLost{name});
  }
  for (auto awaited = awaited_.begin(); awaited != awaited_.end() && facts_.size() < kMaxLossesPerTick;) {
    if (now < awaited->second) {
      ++awaited;
      continue;
    }
    const std::string& name = awaited->first;
    LoseTracker(name, "TaskTracker " + name + " did not come back after a restart of the JobTracker", {}, {});
    facts_.push_back(TrackerLost{name});
    awaited = awaited_.erase(awaited);
    if (awaited_.empty()) MarkAllClaimsStale();
  }
  EnforceDrains(wall_ms);
  // These judge by what runs, which is not known before all trackers have registered.
  if (awaited_.empty()) {
    RefreshShares(now, wall_ms);
    PreemptAboveQueueMaximum(now);
    if (options_.speculation) Speculate(wall_ms);
  }
  for (const auto& [index, job] : table_.by_age()) {
    if (IsFinished(job->phase) && wall_ms - job->finished_ms >= options_.history_ms) facts_.push_back(JobForgotten{job->id});
  }
}

}  // namespace tusk::mr::jobtracker
