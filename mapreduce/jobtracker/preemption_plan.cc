#include "mapreduce/jobtracker/preemption_plan.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace tusk::mr::jobtracker {
namespace {

// How long one waits for the tasks of others to end by themselves.
constexpr std::chrono::seconds kPatienceBelowMinimum{5};
constexpr std::chrono::seconds kPatienceBelowHalf{30};
// Of two equal loads, neither may seem larger.
constexpr double kClearlyMore = 1 + 1e-9;

bool HasLasted(const std::optional<TimePoint>& since, Duration patience, TimePoint now) {
  return since && now - *since >= patience;
}

AttemptLoad LoadOfNewTask(const WaitingJob& tasks, const TrackerInfo& tracker) {
  return {tasks.kind, tasks.slots, tasks.memory - std::min(tasks.memory, tasks.slots * tracker.memory_of_slot())};
}

bool HasMemoryFor(const WaitingJob& tasks, const TrackerInfo& tracker, const TrackerLoad& load) {
  return load.FreeMemory() >= std::max(tasks.memory, tasks.slots * tracker.memory_of_slot());
}

}  // namespace

uint32_t CountOverdueTasks(const ShareNode& job, Lane lane, TimePoint now) {
  const Claim& claim = job.claim(lane);
  if (claim.waiting == 0) return 0;
  double tasks = 0;
  for (const ShareNode* at = &job; at->parent != nullptr; at = at->parent) {
    const ShareNode::Account& account = at->in(lane);
    const auto jobs = static_cast<double>(account.waiting_jobs);
    if (HasLasted(account.below_minimum_since, kPatienceBelowMinimum, now)) {
      tasks = std::max(tasks, (account.guarantee - account.slots) / std::max(claim.slots, 1.0) / jobs);
    }
    if (HasLasted(account.starved_since, kPatienceBelowHalf, now)) {
      tasks = std::max({tasks, 1.0, (account.share - account.load) / std::max(claim.load, 1.0) / jobs});
    }
  }
  return static_cast<uint32_t>(std::min<double>(std::ceil(tasks), claim.waiting));
}

// A stream loses little by a restart, and collects kills for as long as it runs.
Duration TimeToSpare(size_t kills, bool is_stream) {
  constexpr size_t kMaxDoublings = 16, kMaxDoublingsOfStreams = 3;
  if (kills < 2) return {};
  return std::chrono::minutes(int64_t{1} << std::min(kills - 1, is_stream ? kMaxDoublingsOfStreams : kMaxDoublings));
}

void PreemptionPlanner::AddTracker(const TrackerInfo& tracker, std::vector<Attempt> attempts) {
  Machine& machine = machines_.emplace_back(Machine{&tracker, TrackerLoad(tracker)});
  for (Attempt& attempt : attempts) {
    machine.load.Add(attempt.load);
    if (attempt.job != nullptr) candidates_.push_back({std::move(attempt), &machine});
  }
}

// The tree already counts the task for which room is sought.
bool PreemptionPlanner::MayKill(const PreemptionRequest& request, const Candidate& victim) const {
  const Attempt& attempt = victim.attempt;
  if (victim.is_killed || victim.machine->is_taken) return false;
  if (request.tasks.unwanted->contains(victim.machine->tracker->name)) return false;
  if (attempt.load.waits_for_maps) return true;
  if (attempt.job == request.job || attempt.lane == Lane::kEarlyReduces) return false;
  const auto [taker, holder] = SiblingsAbove(*request.job, *attempt.job);
  const ShareNode::Account &taken = taker->in(request.lane), &held = holder->in(attempt.lane);
  const bool is_stream = request.job->is_stream;
  if (taker == &request.job->queue()) {
    if (held.slots <= held.guarantee) return false;
    const bool is_overdue = is_stream || HasLasted(taken.below_minimum_since, kPatienceBelowMinimum, now_);
    if (is_overdue && taken.guarantee > 0 && taken.slots <= taken.guarantee) return true;
  } else if (attempt.job->is_stream) {
    return false;
  } else if (is_stream && (request.resumes || (taker->is_job && holder->rules.weight <= taker->rules.weight))) {
    return true;
  }
  if (attempt.is_spared || (!is_stream && !HasLasted(taken.starved_since, kPatienceBelowHalf, now_))) return false;
  if (attempt.lane != request.lane) return MemoryForWeight(*holder) > kClearlyMore * MemoryForWeight(*taker);
  return held.load / holder->rules.weight > kClearlyMore * taken.load / taker->rules.weight;
}

void PreemptionPlanner::SetKilled(Candidate& victim, bool is_killed) {
  victim.is_killed = is_killed;
  if (is_killed) {
    victim.machine->load.Remove(victim.attempt.load);
  } else {
    victim.machine->load.Add(victim.attempt.load);
  }
  shares_.Start(*victim.attempt.job, victim.attempt.lane, is_killed ? -1 : 1);
}

// Kills all that may be killed, and then spares those that are not needed, the oldest first.
bool PreemptionPlanner::MakeRoomForTask(const PreemptionRequest& request, Machine& machine) {
  const WaitingJob& tasks = request.tasks;
  const auto fits = [&] {
    return machine.load.FreeSlots(tasks.kind) >= tasks.slots && HasMemoryFor(tasks, *machine.tracker, machine.load) &&
           (request.job->is_stream || FitsQueueMaximum(*request.job, request.lane, 0));
  };
  std::vector<Candidate*> killed;
  for (Candidate* victim : machine.considered) {
    const bool helps = victim->attempt.load.kind == tasks.kind || !HasMemoryFor(tasks, *machine.tracker, machine.load);
    if (!helps || !MayKill(request, *victim)) continue;
    SetKilled(*victim, true);
    killed.push_back(victim);
  }
  const bool has_room = fits();
  for (auto victim = killed.rbegin(); victim != killed.rend(); ++victim) {
    SetKilled(**victim, false);
    if (has_room && !fits()) SetKilled(**victim, true);
  }
  if (!has_room) return false;
  machine.load.Add(LoadOfNewTask(tasks, *machine.tracker));
  ++machine.tasks;
  return true;
}

// Returns how many tasks have a place. A stream's tasks are counted in the tree all at once, and the others one by one.
uint32_t PreemptionPlanner::PlaceTasks(const PreemptionRequest& request) {
  const bool is_stream = request.job->is_stream;
  uint32_t placed = 0;
  const auto fill = [&](Machine& machine) {
    while (placed < request.count && MakeRoomForTask(request, machine)) {
      if (++placed < request.count && !is_stream) shares_.Start(*request.job, request.lane, 1);
    }
  };
  shares_.Start(*request.job, request.lane, is_stream ? request.count : 1);
  // Free room may have been kept for a larger task, which can wait for long. A task that has failed has its own wait for that room.
  const bool takes_free_room = is_stream || (request.tasks.pending->all_avoids().empty() && request.tasks.unwanted->empty());
  for (Machine& machine : machines_) {
    if (takes_free_room && !machine.is_taken) fill(machine);
  }
  for (Candidate& victim : candidates_) {
    if (placed == request.count) break;
    if (!MayKill(request, victim)) continue;
    victim.machine->considered.push_back(&victim);
    fill(*victim.machine);
  }
  if (placed < request.count && !is_stream) shares_.Start(*request.job, request.lane, -1);
  return placed;
}

bool PreemptionPlanner::MakeRoomInQueue(const PreemptionRequest& request) {
  for (Candidate& victim : candidates_) {
    if (FitsQueueMaximum(*request.job, request.lane, 0)) break;
    const bool counts = &victim.attempt.job->queue() == &request.job->queue() && victim.attempt.lane == request.lane;
    if (!counts || !MayKill(request, victim)) continue;
    victim.machine->considered.push_back(&victim);
    SetKilled(victim, true);
  }
  return FitsQueueMaximum(*request.job, request.lane, 0);
}

std::vector<PlannedRoom> PreemptionPlanner::Finish(const PreemptionRequest& request, bool is_kept) {
  std::vector<PlannedRoom> rooms;
  for (Machine& machine : machines_) {
    PlannedRoom room{{}, std::exchange(machine.tasks, 0), {}};
    for (Candidate* victim : std::exchange(machine.considered, {})) {
      if (!victim->is_killed || std::ranges::count(room.victims, victim->attempt.id) > 0) continue;
      room.victims.push_back(victim->attempt.id);
      if (!is_kept) SetKilled(*victim, false);
    }
    if (!is_kept) {
      for (uint32_t i = 0; i < room.tasks; ++i) machine.load.Remove(LoadOfNewTask(request.tasks, *machine.tracker));
    } else if (room.tasks > 0 || !room.victims.empty()) {
      machine.is_taken = true;
      room.tracker = machine.tracker->name;
      rooms.push_back(std::move(room));
    }
  }
  return rooms;
}

std::vector<PlannedRoom> PreemptionPlanner::Plan(const PreemptionRequest& request) {
  if (!std::exchange(is_sorted_, true)) {
    std::ranges::stable_sort(candidates_, {}, [](const Candidate& victim) {
      const Attempt& attempt = victim.attempt;
      return std::tuple(!attempt.load.waits_for_maps, attempt.load.is_endless, -attempt.started_ms);
    });
  }
  const uint32_t placed = PlaceTasks(request);
  const bool is_kept = !request.job->is_stream || (placed == request.count && MakeRoomInQueue(request));
  if (!is_kept) shares_.Start(*request.job, request.lane, -int64_t{request.count});
  return Finish(request, is_kept);
}

}  // namespace tusk::mr::jobtracker
