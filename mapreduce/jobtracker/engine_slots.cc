// Keeps what a scheduling round reads up to date: the free room of each tracker, and the claims of each job. Only what has changed
// is looked at again, so an event costs about the same with any number of trackers and jobs.
#include <glog/logging.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "common/base/try.h"
#include "common/base/units.h"
#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/jobtracker/state/hot_partitions.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kShareRefreshInterval{900};
constexpr double kLoadSteps = 1024;

uint64_t MostMemory(const Tracker& tracker) {
  return tracker.memory == 0 ? std::numeric_limits<uint64_t>::max() : tracker.memory;
}

}  // namespace

AttemptLoad Engine::LoadOf(const AttemptId& id, const Tracker& tracker) const {
  auto* found = runs_.Find(id.task.job);
  if (found == nullptr) return {id.task.kind};
  const JobRun& run = *found;
  const JobSpec& spec = run.job->spec;
  return {.kind = id.task.kind,
          .slots = run.SlotsOfTask(),
          .extra_memory = spec.task_memory - std::min(spec.task_memory, tracker.memory_of_slot() * spec.task_cpus),
          .is_short = run.HasShortTasks(id.task.kind),
          .is_endless = id.task.kind == TaskKind::kMap && spec.endless(),
          .waits_for_maps = WaitsForMaps(run, id)};
}

Status Engine::CheckNeeds(const JobSpec& spec) const {
  uint32_t slots = 0;
  uint64_t memory = 0;
  bool fits = false, known = false;
  for (const auto& [name, tracker] : trackers_.all()) {
    if (!tracker.alive) continue;
    known = true;
    const uint32_t least = spec.reducers == 0 ? tracker.map_slots : std::min(tracker.map_slots, tracker.reduce_slots);
    fits |= spec.task_cpus <= least && spec.task_memory <= MostMemory(tracker);
    slots = std::max(slots, least);
    memory = std::max(memory, MostMemory(tracker));
  }
  if (fits || !known) return OkStatus();
  const auto text = [&spec](uint32_t of_slots, uint64_t of_memory) {
    const std::string said = std::to_string(of_slots) + (of_slots == 1 ? " slot" : " slots");
    return spec.task_memory == 0 ? said : said + " and " + FormatBytes(of_memory) + " of memory";
  };
  return InvalidArgument("each task of the job needs " + text(spec.task_cpus, spec.task_memory) +
                         "; the largest TaskTracker has " + text(slots, memory));
}

Status Engine::CheckQueue(std::string_view name) const {
  if (FindQueue(queues_, name) != nullptr) return OkStatus();
  std::string names;
  for (const Queue& queue : queues_) names += (names.empty() ? "" : ", ") + queue.name;
  return InvalidArgument("there is no queue \"" + std::string(name) + "\"; `tusk job queues` shows these: " + names);
}

Status Engine::DefineQueues(std::optional<std::string> text) {
  TUSK_ASSIGN(const std::vector<Queue> queues, text ? ParseQueues(*text) : Result<std::vector<Queue>>(options_.queues));
  for (const auto& [age, job] : table_.unfinished()) {
    if (FindQueue(queues_, job->spec.queue) == nullptr || FindQueue(queues, job->spec.queue) != nullptr) continue;
    return FailedPrecondition("the queue " + job->spec.queue + " cannot be removed while " + job->id +
                              " runs in it; keep it in the list, or wait for its jobs");
  }
  facts_.push_back(QueuesChanged{std::move(text)});
  return OkStatus();
}

void Engine::LoadQueues() {
  Result<std::vector<Queue>> defined =
      table_.queues() ? ParseQueues(*table_.queues()) : Result<std::vector<Queue>>(options_.queues);
  LOG_IF(WARNING, !defined.ok()) << "mapreduce.queues applies, because the journal's queues are wrong: " << defined.status();
  queues_ = defined.ok() ? std::move(*defined) : options_.queues;
  for (const auto& [age, job] : table_.unfinished()) {
    JobRun& run = RunOf(*job);
    const Queue* queue = FindQueue(queues_, job->spec.queue);
    if (run.share != nullptr && (queue == nullptr || queue->name != run.share->queue().rules.name)) LeaveShares(run);
    MarkClaimsStale(run);
  }
  shares_.SetQueues(queues_);
}

std::set<std::string> Engine::Unwanted(const JobRun& run) const {
  std::set<std::string> unwanted;
  for (const auto& [name, failures] : run.failures) {
    if (failures >= kJobFailures && trackers_.FindAlive(name) != nullptr) unwanted.insert(name);
  }
  // When most trackers fail the job, the job is to blame, not they.
  if (2 * unwanted.size() > trackers_.alive()) unwanted.clear();
  return unwanted;
}

TrackerSlots Engine::FreeSlots(const Tracker& tracker) const {
  TrackerLoad all(tracker), working(tracker), endless(tracker);
  for (const AttemptId& id : running_.OfTracker(tracker.name)) {
    const AttemptLoad load = LoadOf(id, tracker);
    all.Add(load);
    if (!load.waits_for_maps) working.Add(load);
    if (load.is_endless) endless.Add(load);
  }
  TrackerSlots slots{.name = tracker.name,
                     .host = tracker.host,
                     .rack = tracker.rack,
                     .free_maps = all.FreeSlots(TaskKind::kMap),
                     .free_reduces = all.FreeSlots(TaskKind::kReduce),
                     .free_memory = all.FreeMemory(),
                     .slot_memory = tracker.memory_of_slot(),
                     .maps = tracker.map_slots,
                     .reduces = tracker.reduce_slots,
                     .memory = MostMemory(tracker),
                     .endless_maps = endless.HeldSlots(TaskKind::kMap),
                     .endless_memory = MostMemory(tracker) - endless.FreeMemory(),
                     .preemptible = {working.FreeSlots(TaskKind::kReduce) - all.FreeSlots(TaskKind::kReduce),
                                     working.FreeMemory() - all.FreeMemory()}};
  if (!earmarked_.contains(tracker.name)) return slots;
  slots.free_maps = slots.free_reduces = 0;
  slots.preemptible = {};
  return slots;
}

uint32_t Engine::CountReduceSlotsFor(const Job& job) {
  RefreshStaleSlots();
  uint32_t reducers = running_.CountOfJob(job.id, TaskKind::kReduce);
  for (const TrackerSlots* tracker : slots_.with_free(TaskKind::kReduce)) {
    if (reducers >= kMaxPartitionParts) break;
    reducers += tracker->free_reduces / std::max<uint32_t>(job.spec.task_cpus, 1);
  }
  return reducers;
}

bool Engine::TakesTasks(const Tracker& tracker) const {
  return tracker.alive && !tracker.suspect && !tracker.has_no_disk && !aside_.contains(tracker.name) &&
         !table_.drains().contains(tracker.name);
}

void Engine::RefreshSlots(int64_t wall_ms) {
  if (std::exchange(aside_is_stale_, false)) {
    stale_slots_.insert(aside_.begin(), aside_.end());
    const auto before = std::exchange(aside_, trackers_.SetAside(wall_ms, table_.drains()));
    for (const std::string& name : aside_) {
      LOG_IF(WARNING, !before.contains(name))
          << name << " is set aside, because tasks of several jobs fail there unusually often";
    }
    stale_slots_.insert(aside_.begin(), aside_.end());
    for (const auto& [age, run] : sharing_) run->unwanted = Unwanted(*run);
  }
  RefreshStaleSlots();
}

void Engine::RefreshStaleSlots() {
  for (const std::string& name : std::exchange(stale_slots_, {})) {
    const Tracker* tracker = trackers_.Find(name);
    if (tracker != nullptr && TakesTasks(*tracker)) {
      slots_.Set(FreeSlots(*tracker));
    } else {
      slots_.Remove(name);
    }
  }
}

void Engine::MarkClaimsStale(JobRun& run) {
  if (!std::exchange(run.has_stale_claims, true)) stale_claims_.push_back(&run);
}

void Engine::MarkAllClaimsStale() {
  for (const auto& [age, run] : sharing_) MarkClaimsStale(*run);
}

void Engine::RefreshStaleClaims(TimePoint now) {
  for (JobRun* run : std::exchange(stale_claims_, {})) {
    run->has_stale_claims = false;
    if (run->job->phase == JobPhase::kRunning) RefreshClaims(*run, now);
  }
}

void Engine::RefreshClaims(JobRun& run, TimePoint now) {
  const Job& job = *run.job;
  if (run.share == nullptr) {
    // A queue that the configuration has lost since the job was submitted: the default takes its jobs.
    const Queue* queue = FindQueue(queues_, job.spec.queue);
    const std::string name(queue != nullptr ? std::string_view(queue->name) : kDefaultQueue);
    run.share = &shares_.AddJob(name, job.spec.user, job.id, job.spec.endless(), &run);
    sharing_[job.first_index] = &run;
    if (job.spec.endless()) streams_[job.first_index] = &run;
  }
  if (!waiting_for_trackers() || job.submit_term >= options_.epoch) QueueSlice(job);
  shares_.SetWeight(*run.share, PriorityWeight(job.spec.priority));
  for (const Lane lane : kLanes) shares_.SetClaim(*run.share, lane, ClaimOf(run, lane));
  const auto note = [now](bool is_true, std::optional<TimePoint>& since) {
    since = is_true ? std::optional(since.value_or(now)) : std::nullopt;
  };
  for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) {
    const Claim& claim = run.share->claim(run.LaneOf(kind));
    note(claim.waiting > 0 && claim.running == 0, run.stalled_since[static_cast<size_t>(kind)]);
  }
  const Claim& maps = run.share->claim(Lane::kMaps);
  note(maps.waiting > 0 && job.spec.endless(), run.incomplete_since);
  // On a cluster of long tasks, a job that holds nothing would otherwise pass over the only slot that it gets for a long time.
  if (maps.waiting == 0 || maps.running == 0) note(maps.waiting > 0, run.locality_since);
}

Claim Engine::ClaimOf(const JobRun& run, Lane lane) const {
  const Job& job = *run.job;
  const TaskKind kind = KindOf(lane);
  if (run.LaneOf(kind) != lane) return {};
  const bool is_held = waiting_for_trackers() && job.submit_term < options_.epoch;
  const bool is_paused = lane == Lane::kEarlyReduces && run.early_reduces_from;
  const bool may_start = !is_held && !is_paused && (kind == TaskKind::kMap || run.MayStartReduces());
  Claim claim{running_.CountOfJob(job.id, kind), may_start ? static_cast<uint32_t>(run.pending.size(kind)) : 0};
  // A launcher needs a slot to start, but holds none.
  claim.slots = claim.running > 0 ? run.SlotsOfTask() : job.spec.task_cpus;
  if (run.HasShortTasks(kind)) claim.slots /= kShortTasksPerSlot;
  claim.load = claim.slots;
  if (total_memory_ == 0 || claim.slots == 0) return claim;
  const double memory_of_slots = claim.slots * total_memory_ / (total_slots_[0] + total_slots_[1]);
  claim.memory = std::round(std::max(static_cast<double>(job.spec.task_memory), memory_of_slots));
  const double by_memory = claim.memory / total_memory_ * total_slots_[static_cast<size_t>(kind)];
  claim.load = std::max(claim.slots, std::floor(by_memory * kLoadSteps) / kLoadSteps);
  return claim;
}

void Engine::LeaveShares(JobRun& run) {
  if (run.share == nullptr) return;
  shares_.RemoveJob(*std::exchange(run.share, nullptr));
  sharing_.erase(run.job->first_index);
  streams_.erase(run.job->first_index);
}

void Engine::RefreshShares(TimePoint now, int64_t wall_ms) {
  for (const auto& [age, run] : sharing_) {
    if (!run->early_reduces_from || now < *run->early_reduces_from) continue;
    run->early_reduces_from.reset();
    MarkClaimsStale(*run);
  }
  if (now < next_share_refresh_) return RefreshStaleClaims(now);
  next_share_refresh_ = now + kShareRefreshInterval;
  RefreshSlots(wall_ms);
  std::array<double, 2> slots{};
  double memory = 0;
  for (const auto& [name, tracker] : slots_.all()) {
    slots[0] += tracker.maps;
    slots[1] += tracker.reduces;
    memory += static_cast<double>(tracker.slot_memory) * (tracker.maps + tracker.reduces);
  }
  if (slots != total_slots_ || memory != total_memory_) MarkAllClaimsStale();
  total_slots_ = slots;
  total_memory_ = memory;
  RefreshStaleClaims(now);
  shares_.Refresh(now, total_slots_);
  PreemptForShares(now, wall_ms);
  if (slots_.all().empty()) EndJobThatFillsAllDisks(now);
}

}  // namespace tusk::mr::jobtracker
