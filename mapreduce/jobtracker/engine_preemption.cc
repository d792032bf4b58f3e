// Preemption: reducers that wait for maps give way to runnable tasks, and queues above their share to queues below theirs.
//
// Victims are not remembered. While a shortage lasts they are chosen again by the same rule, which also repeats a lost order.
#include <algorithm>

#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/protocol/shuffle_progress.h"

namespace tusk::mr::jobtracker {
namespace {

// How long a queue waits for tasks of others to end before they are ended for it.
constexpr std::chrono::seconds kPatienceBelowMinimum{5};
constexpr std::chrono::seconds kPatienceBelowHalf{30};

// The reducers of small jobs wait for less than this, and killing them would gain nothing.
constexpr std::chrono::milliseconds kPatienceWithWaitingReducers{500};
// Without this pause, a reducer would fetch its input again in each gap of a series of small jobs.
constexpr std::chrono::seconds kPauseOfEarlyReduces{10};

}  // namespace

// A reducer that has fetched everything does not wait, even if a map's output is lost afterwards.
bool Engine::WaitsForMaps(const Job& job, const AttemptId& id) const {
  if (id.task.kind != TaskKind::kReduce || !LacksReduceInput(job)) return false;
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
  const auto [jobs, claims] = ClaimsOf(TaskKind::kReduce);
  const std::vector<uint32_t> shares = SharesWithEarlyLast(trackers_.slots(TaskKind::kReduce), options_.queues, claims);
  std::vector<uint32_t> held(options_.queues.size());
  for (const Claim& claim : claims) held[claim.queue] += claim.running;
  for (size_t i = 0; i < claims.size(); ++i) {
    const Claim& claim = claims[i];
    if (held[claim.queue] <= options_.queues[claim.queue].max_slots || claim.running <= shares[i]) continue;
    std::vector<std::pair<int64_t, AttemptId>> victims;
    for (const AttemptId& id : running_.OfJob(jobs[i]->id)) {
      if (WaitsForMaps(*jobs[i], id)) victims.emplace_back(running_.Find(id)->started_ms, id);
    }
    std::sort(victims.rbegin(), victims.rend());
    victims.resize(std::min<size_t>(victims.size(), (claim.running - shares[i]) / jobs[i]->spec.task_cpus));
    for (const auto& [started_ms, id] : victims) PreemptWaitingReducer(id, now);
  }
}

void Engine::PreemptWaitingReducer(const AttemptId& id, TimePoint now) {
  runs_[id.task.job].early_reduces_from = now + kPauseOfEarlyReduces;
  commands_.push_back({Command::Kind::kKill, running_.Find(id)->tracker, id,
                       "preempted while it waited for maps: another task needs its slot or memory"});
}

// Ends the youngest tasks of those that hold more than their share, for queues that wait too long for theirs.
void Engine::PreemptForQueues(TimePoint now) {
  if (options_.queues.size() < 2) return;
  for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) {
    JobClaims claims = ClaimsOf(kind);
    // No task is killed for a reducer that would only wait.
    for (Claim& claim : claims.claims) {
      if (claim.is_early) claim.waiting = 0;
    }
    const std::vector<uint32_t> shares = FairShares(trackers_.slots(kind), options_.queues, claims.claims);
    std::vector<uint32_t> held(options_.queues.size()), due(held), wanted(held);
    for (size_t i = 0; i < claims.claims.size(); ++i) {
      const Claim& claim = claims.claims[i];
      held[claim.queue] += claim.running;
      wanted[claim.queue] += claim.running + claim.waiting;
      due[claim.queue] += shares[i];
    }
    uint32_t missing = 0;
    std::string for_whom;
    for (size_t q = 0; q < held.size(); ++q) {
      const uint32_t least = std::min(options_.queues[q].min_slots, std::min(wanted[q], due[q]));
      const bool below_minimum = held[q] < least;
      if (!below_minimum && 2 * held[q] >= due[q]) {
        hungry_.erase({kind, q});
        continue;
      }
      TimePoint& since = hungry_.emplace(std::pair{kind, q}, now).first->second;
      if (now - since < (below_minimum ? Duration(kPatienceBelowMinimum) : Duration(kPatienceBelowHalf))) continue;
      since = now;  // what is ended now needs a moment to end
      missing += (below_minimum ? least : due[q]) - held[q];
      for_whom = options_.queues[q].name;
    }
    if (missing == 0) continue;
    std::vector<std::pair<int64_t, AttemptId>> victims;
    for (size_t i = 0; i < claims.jobs.size(); ++i) {
      const Claim& claim = claims.claims[i];
      if (held[claim.queue] <= due[claim.queue] || claim.running <= shares[i]) continue;
      std::vector<std::pair<int64_t, AttemptId>> own;
      for (const AttemptId& id : running_.OfJob(claims.jobs[i]->id)) {
        const RunningAttempt& attempt = *running_.Find(id);
        if (id.task.kind == kind && !attempt.commit_pending) own.emplace_back(attempt.started_ms, id);
      }
      std::sort(own.rbegin(), own.rend());
      own.resize(std::min<size_t>(own.size(), (claim.running - shares[i]) / claims.jobs[i]->spec.task_cpus));
      victims.insert(victims.end(), own.begin(), own.end());
    }
    std::sort(victims.rbegin(), victims.rend());
    victims.resize(std::min<size_t>(victims.size(), missing));
    for (const auto& [started_ms, id] : victims) {
      commands_.push_back({Command::Kind::kKill, running_.Find(id)->tracker, id,
                           "its slot is needed by the queue " + for_whom + ", which has less than its share"});
    }
  }
}

}  // namespace tusk::mr::jobtracker
