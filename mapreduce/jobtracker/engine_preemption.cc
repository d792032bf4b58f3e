// Preemption: reducers that wait for maps give way to runnable tasks, and those above their share to those below theirs.
//
// Waiting reducers are chosen again by the same rule while a shortage lasts, which also repeats a lost order. Other victims are
// remembered in an earmark, because the room of several may be needed at once.
#include <algorithm>

#include "common/base/units.h"
#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/protocol/shuffle_progress.h"

namespace tusk::mr::jobtracker {
namespace {

// A stream that lacks tasks waits this long for free slots. It then preempts, or gives back the slots that it has.
constexpr std::chrono::seconds kPatienceOfStreams{5};
// An order to kill may be lost, and a victim may never end.
constexpr std::chrono::milliseconds kKillRepeatInterval{1500};
constexpr std::chrono::seconds kEarmarkLifetime{10};
constexpr std::chrono::seconds kPatienceWithFullDisks{30};
// A plan looks at all running attempts, so only so many are made at a time.
constexpr size_t kMaxPlans = 8;

// The reducers of small jobs wait for less than this, and killing them would gain nothing.
constexpr std::chrono::milliseconds kPatienceWithWaitingReducers{500};
// Without this pause, a reducer would fetch its input again in each gap of a series of small jobs.
constexpr std::chrono::seconds kPauseOfEarlyReduces{10};

std::string PreemptionReason(const ShareNode& job) {
  const Job& taker = *job.run->job;
  return "preempted for " + std::string(job.is_stream ? "the stream " : "") + taker.id + " of " + taker.spec.user +
         " in the queue " + job.queue().rules.name + ", which has less than its share";
}

}  // namespace

// A reducer that has fetched everything does not wait, even if a map's output is lost afterwards.
bool Engine::WaitsForMaps(const JobRun& run, const AttemptId& id) const {
  if (id.task.kind != TaskKind::kReduce || !run.LacksReduceInput()) return false;
  const RunningAttempt& attempt = *running_.Find(id);
  return !attempt.progress_unknown && !attempt.commit_pending && attempt.progress < static_cast<float>(kProgressAfterShuffle);
}

void Engine::PreemptForRunnableTasks(const Shortages& shortages, TimePoint now) {
  if (shortages.empty() || waiting_for_trackers()) return shortage_since_.reset();
  if (!shortage_since_) shortage_since_ = now;
  if (now - *shortage_since_ < kPatienceWithWaitingReducers) return;
  shortage_since_ = now;
  for (const auto& [name, shortage] : shortages) FreeRoom(*trackers_.Find(name), shortage, now);
}

// The oldest reducers have fetched the most, so they stay as far as there is room.
void Engine::FreeRoom(const Tracker& tracker, ReducerRoom shortage, TimePoint now) {
  const TrackerSlots& before = slots_.all().at(tracker.name);
  const ReducerRoom needed{before.free_reduces + shortage.slots, before.free_memory + shortage.memory};
  TrackerLoad kept(tracker);
  std::set<std::pair<int64_t, AttemptId>> waiting;
  for (const AttemptId& id : running_.OfTracker(tracker.name)) {
    const AttemptLoad load = LoadOf(id, tracker);
    if (load.waits_for_maps) {
      waiting.emplace(running_.Find(id)->started_ms, id);
    } else {
      kept.Add(load);
    }
  }
  for (const auto& [started_ms, id] : waiting) {
    TrackerLoad with_reducer = kept;
    with_reducer.Add(LoadOf(id, tracker));
    if (with_reducer.FreeSlots(TaskKind::kReduce) >= needed.slots && with_reducer.FreeMemory() >= needed.memory) {
      kept = with_reducer;
    } else {
      PreemptWaitingReducer(id, now);
    }
  }
}

// Runnable reducers get their share of a queue's maximum as if no reducer waited, so those that wait must leave.
void Engine::PreemptAboveQueueMaximum(TimePoint now) {
  for (const auto& [name, queue] : shares_.root().children) {
    const double early = queue->in(Lane::kEarlyReduces).slots;
    double excess = early + queue->in(Lane::kReduces).slots - queue->rules.max_slots;
    if (early == 0 || excess <= 0) continue;
    std::vector<std::pair<int64_t, AttemptId>> victims;
    for (const auto& [age, run] : sharing_) {
      // A single task may be larger than the maximum.
      if (&run->share->queue() != queue.get() || FitsQueueMaximum(*run->share, Lane::kEarlyReduces, 0)) continue;
      for (const AttemptId& id : running_.OfJob(run->job->id)) {
        if (WaitsForMaps(*run, id)) victims.emplace_back(running_.Find(id)->started_ms, id);
      }
    }
    std::sort(victims.rbegin(), victims.rend());
    for (auto victim = victims.begin(); victim != victims.end() && excess > 0; ++victim) {
      excess -= runs_.At(victim->second.task.job).share->claim(Lane::kEarlyReduces).slots;
      PreemptWaitingReducer(victim->second, now);
    }
  }
}

void Engine::PreemptWaitingReducer(const AttemptId& id, TimePoint now) {
  JobRun& run = runs_.At(id.task.job);
  run.early_reduces_from = now + kPauseOfEarlyReduces;
  MarkClaimsStale(run);
  commands_.push_back({Command::Kind::kKill, running_.Find(id)->tracker, id,
                       "preempted while it waited for maps: another task needs its slot or memory"});
}

// Those for which nothing was found go to the back, so that they cannot keep the others from being tried.
std::vector<PreemptionRequest> Engine::FindOverdueJobs(TimePoint now) const {
  std::vector<PreemptionRequest> requests;
  for (const auto& [age, run] : sharing_) {
    for (const Lane lane : {Lane::kMaps, Lane::kReduces}) {
      const bool is_stream = run->share->is_stream && lane == Lane::kMaps;
      const bool is_stream_overdue = run->incomplete_since && now - *run->incomplete_since >= kPatienceOfStreams;
      const uint32_t tasks = !is_stream          ? CountOverdueTasks(*run->share, lane, now)
                             : is_stream_overdue ? run->share->claim(lane).waiting
                                                 : 0;
      if (tasks > 0) requests.push_back({run->share, lane, Waiting(*run, KindOf(lane)), tasks, is_stream && run->HasRun()});
    }
  }
  const auto order = [](const PreemptionRequest& request) {
    const ShareNode& job = *request.job;
    return std::tie(job.run->preemption_failed, job.queue().in(request.lane).rank, job.parent->in(request.lane).rank,
                    job.in(request.lane).rank, request.lane);
  };
  const auto end = requests.begin() + static_cast<ptrdiff_t>(std::min(requests.size(), kMaxPlans));
  std::ranges::partial_sort(requests, end, {}, order);
  requests.erase(end, requests.end());
  return requests;
}

void Engine::DescribeTrackers(PreemptionPlanner& planner, int64_t wall_ms) const {
  for (const auto& [name, slots] : slots_.all()) {
    const Tracker& tracker = *trackers_.Find(name);
    std::vector<PreemptionPlanner::Attempt> attempts;
    for (const AttemptId& id : running_.OfTracker(name)) {
      const RunningAttempt& running = *running_.Find(id);
      PreemptionPlanner::Attempt& attempt =
          attempts.emplace_back(PreemptionPlanner::Attempt{id, LoadOf(id, tracker), running.started_ms});
      auto* run = runs_.Find(id.task.job);
      if (run == nullptr || running.commit_pending || attempt.load.slots == 0) continue;
      attempt.job = run->share;
      attempt.lane = run->LaneOf(id.task.kind);
      const auto kills = std::ranges::count(run->job->Find(id.task)->ended, AttemptPhase::kKilled, &EndedAttempt::phase);
      attempt.is_spared = std::chrono::milliseconds(std::max<int64_t>(0, wall_ms - running.started_ms)) <
                          TimeToSpare(static_cast<size_t>(kills), attempt.load.is_endless);
    }
    planner.AddTracker(tracker, std::move(attempts));
  }
}

void Engine::PreemptForShares(TimePoint now, int64_t wall_ms) {
  for (Earmark& earmark : earmarks_) KillVictims(earmark, now);
  // The victims of earlier plans still count for their jobs.
  if (!earmarks_.empty()) return;
  const std::vector<PreemptionRequest> requests = FindOverdueJobs(now);
  if (requests.empty()) return;
  PreemptionPlanner planner(shares_, now);
  DescribeTrackers(planner, wall_ms);
  for (const PreemptionRequest& request : requests) Preempt(request, planner.Plan(request), now);
  RefreshStaleClaims(now);
}

void Engine::Preempt(const PreemptionRequest& request, std::vector<PlannedRoom> rooms, TimePoint now) {
  JobRun& run = *request.job->run;
  run.preemption_failed = rooms.empty() ? now : TimePoint();
  // Another plan may have taken a tracker that the stream needs only for a moment.
  if (rooms.empty() && request.job->is_stream && earmarks_.empty()) ReleaseStream(run);
  MarkClaimsStale(run);
  std::vector<Earmark> earmarks;
  for (PlannedRoom& room : rooms) {
    if (earmarks.empty() || !request.job->is_stream) earmarks.push_back({run.job->id, request.tasks.kind});
    Earmark& earmark = earmarks.back();
    earmark.tasks += room.tasks;
    earmark.trackers.push_back(std::move(room.tracker));
    for (AttemptId& victim : room.victims) {
      JobRun& loser = runs_.At(victim.task.job);
      if (WaitsForMaps(loser, victim)) loser.early_reduces_from = now + kPauseOfEarlyReduces;
      MarkClaimsStale(loser);
      earmark.victims.push_back(std::move(victim));
    }
  }
  for (Earmark& earmark : earmarks) AddEarmark(std::move(earmark), PreemptionReason(*request.job), now);
}

// Map output is deleted when its job ends. If no job that has some can go on, nothing else will ever free the disks.
void Engine::EndJobThatFillsAllDisks(TimePoint now) {
  std::pair<uint64_t, const Job*> largest;
  for (const auto& [age, run] : sharing_) {
    const Job& job = *run->job;
    if (job.spec.reducers == 0 || job.maps_done == 0) continue;
    const TaskKind needed = run->LacksReduceInput() ? TaskKind::kMap : TaskKind::kReduce;
    const std::optional<TimePoint>& stalled = run->stalled_since[static_cast<size_t>(needed)];
    if (!stalled || now - *stalled < kPatienceWithFullDisks) return;
    uint64_t bytes = 0;
    for (const auto& [name, tasks] : run->holdings) {
      const Tracker* tracker = trackers_.FindAlive(name);
      if (tracker == nullptr || !tracker->has_no_disk) continue;
      for (const auto& [kind, index] : tasks) {
        if (kind == TaskKind::kMap && job.maps[index].done && job.maps[index].tracker == name)
          bytes += job.maps[index].output.bytes;
      }
    }
    if (bytes > largest.first) largest = {bytes, &job};
  }
  if (largest.second == nullptr) return;
  facts_.push_back(JobKilled{largest.second->id,
                             "the disks of all TaskTrackers were full, and its map output took " + FormatBytes(largest.first) +
                                 " of them; free or add disks, or compress it with mapreduce.map_output_codec"});
  // The others wait anew, until its files are deleted.
  for (const auto& [age, run] : sharing_) run->stalled_since = {};
  MarkAllClaimsStale();
}

void Engine::ReleaseStream(const JobRun& run) {
  for (const AttemptId& id : running_.OfJob(run.job->id)) {
    commands_.push_back({Command::Kind::kKill, running_.Find(id)->tracker, id,
                         "the stream gives its slots back until there is room for all its tasks"});
  }
}

void Engine::KillVictims(Earmark& earmark, TimePoint now) {
  if (now < earmark.next_order) return;
  earmark.next_order = now + kKillRepeatInterval;
  for (const AttemptId& id : earmark.victims) {
    const RunningAttempt* victim = running_.Find(id);
    if (victim != nullptr) commands_.push_back({Command::Kind::kKill, victim->tracker, id, earmark.reason});
  }
}

void Engine::AddEarmark(Earmark earmark, std::string reason, TimePoint now) {
  earmark.reason = std::move(reason);
  KillVictims(earmark, now);
  earmarked_.insert(earmark.trackers.begin(), earmark.trackers.end());
  stale_slots_.insert(earmark.trackers.begin(), earmark.trackers.end());
  earmark.until = now + kEarmarkLifetime;
  earmarks_.push_back(std::move(earmark));
}

// Earmarks that share a tracker are ready together, because the tracker stays closed for the last of them.
std::vector<Engine::Earmark> Engine::TakeReadyEarmarks(TimePoint now) {
  std::set<std::string> closed;
  for (const Earmark& earmark : earmarks_) {
    const auto runs = [this](const AttemptId& id) { return running_.Find(id) != nullptr; };
    if (now < earmark.until && std::ranges::any_of(earmark.victims, runs))
      closed.insert(earmark.trackers.begin(), earmark.trackers.end());
  }
  std::vector<Earmark> ready;
  for (Earmark& earmark : std::exchange(earmarks_, {})) {
    const bool waits =
        std::ranges::any_of(earmark.trackers, [&closed](const std::string& name) { return closed.contains(name); });
    (waits ? earmarks_ : ready).push_back(std::move(earmark));
  }
  for (const Earmark& earmark : ready) {
    for (const std::string& name : earmark.trackers) earmarked_.erase(earmarked_.find(name));
    stale_slots_.insert(earmark.trackers.begin(), earmark.trackers.end());
  }
  return ready;
}

}  // namespace tusk::mr::jobtracker
