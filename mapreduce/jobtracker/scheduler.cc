#include "mapreduce/jobtracker/scheduler.h"

#include <glog/logging.h>

#include <algorithm>

namespace tusk::mr::jobtracker {
namespace {

uint64_t MemoryOnTracker(const WaitingJob& job, const TrackerSlots& tracker) {
  return std::max(job.memory, job.slots * tracker.slot_memory);
}

uint32_t CountFitting(uint32_t slots, uint64_t memory, const TrackerSlots& tracker, const WaitingJob& job) {
  const uint64_t by_memory = memory / std::max<uint64_t>(MemoryOnTracker(job, tracker), 1);
  return static_cast<uint32_t>(std::min<uint64_t>(slots / job.slots, by_memory));
}

bool IsAvoided(const WaitingJob& job, std::span<const std::string> avoid, const std::string& tracker) {
  if (job.unwanted != nullptr && job.unwanted->contains(tracker)) return true;
  return std::find(avoid.begin(), avoid.end(), tracker) != avoid.end();
}

}  // namespace

std::chrono::seconds RetryPatience(uint32_t failed_attempts) {
  return std::chrono::seconds(failed_attempts <= 1 ? 5 : failed_attempts == 2 ? 20 : 60);
}

bool ReducesMayStart(uint32_t maps, uint32_t maps_done) { return uint64_t{maps_done} >= maps / 20; }

uint32_t CountFittingNow(const TrackerSlots& tracker, const WaitingJob& job) {
  return CountFitting(job.kind == TaskKind::kMap ? tracker.free_maps : tracker.free_reduces, tracker.free_memory, tracker, job);
}

uint32_t CountFittingEver(const TrackerSlots& tracker, const WaitingJob& job) {
  const uint32_t slots =
      job.kind == TaskKind::kMap ? tracker.maps - std::min(tracker.maps, tracker.endless_maps) : tracker.reduces;
  return CountFitting(slots, tracker.memory - tracker.endless_memory, tracker, job);
}

uint32_t CountFittingWhenEmpty(const TrackerSlots& tracker, const WaitingJob& job) {
  return CountFitting(job.kind == TaskKind::kMap ? tracker.maps : tracker.reduces, tracker.memory, tracker, job);
}

Round::Round(const SlotTable& trackers)
    : trackers_(trackers),
      free_{trackers.free_slots(TaskKind::kMap), trackers.free_slots(TaskKind::kReduce)},
      preemptible_slots_(trackers.preemptible_slots()) {}

bool Round::Start(const WaitingJob& job) {
  constexpr int kAny = static_cast<int>(Locality::kAny);
  const bool has_hosts = job.kind == TaskKind::kMap && job.pending->has_hosts();
  std::optional<Assignment> assignment = Take(job, has_hosts ? 0 : kAny, has_hosts ? static_cast<int>(job.farthest) : kAny);
  if (!assignment && !WaitsForCloserSlot(job)) assignment = Take(job, kAny, kAny);
  if (assignment) assignments_.push_back(std::move(*assignment));
  return assignment.has_value();
}

bool Round::WaitsForCloserSlot(const WaitingJob& job) {
  if (job.kind != TaskKind::kMap || job.farthest == Locality::kAny) return false;
  if (const Search& search = SearchOf(job); !search.has_room || search.pass == kPreemptPass) return false;
  return job.pending->WaitsForHost([this](const std::string& host) { return trackers_.HasHost(host); });
}

bool Round::ReservePreemptible(const WaitingJob& job) { return Take(job, kPreemptPass, kPreemptPass).has_value(); }

bool Round::Reserve(const WaitingJob& job) {
  constexpr int kAny = static_cast<int>(Locality::kAny);
  return Take(job, kAny, kAny).has_value();
}

const TrackerSlots* Round::ReserveSlot(const WaitingJob& job) {
  Search search;
  BeginPass(job, search, static_cast<int>(Locality::kAny));
  if (!search.has_room) return nullptr;
  const auto* tracker = std::get<const TrackerSlots*>(search.trackers.front());
  TakeRoom(*tracker, job);
  return tracker;
}

bool Round::StartAll(const WaitingJob& job) {
  const size_t tasks = job.pending->size(job.kind);
  if (free_[static_cast<size_t>(job.kind)] < tasks * job.slots) return false;
  size_t fitting = 0;
  for (const TrackerSlots* tracker : trackers_.with_free(job.kind)) {
    const auto [slots, memory] = Usable(*tracker, job.kind, false);
    fitting += CountFitting(slots, memory, *tracker, job);
  }
  if (fitting < tasks) return false;
  WaitingJob anywhere = job;
  anywhere.farthest = Locality::kAny;
  anywhere.may_use_avoided = true;
  for (size_t i = 0; i < tasks; ++i) CHECK(Start(anywhere));
  return true;
}

// Returns the trackers that could ever hold the task and are nearest to it, the nearest last. As in YARN, they are a twentieth of
// a large cluster at most.
std::vector<const TrackerSlots*> Round::FindNearest(const WaitingJob& job) {
  constexpr size_t kKeptOfSmallCluster = 8, kOneKeptIn = 20;
  std::vector<std::pair<Size, const TrackerSlots*>> usable;
  for (const auto& [name, tracker] : trackers_.all()) {
    if (CountFittingEver(tracker, job) > 0) usable.emplace_back(Usable(tracker, job.kind, true), &tracker);
  }
  const size_t count = std::min(usable.size(), std::max(kKeptOfSmallCluster, trackers_.all().size() / kOneKeptIn));
  const auto is_nearer = [](const auto& a, const auto& b) {
    return std::tie(b.first, a.second->name) < std::tie(a.first, b.second->name);
  };
  std::ranges::partial_sort(usable, usable.begin() + static_cast<ptrdiff_t>(count), is_nearer);
  std::vector<const TrackerSlots*> nearest;
  for (size_t i = count; i > 0; --i) {
    if (i == 1 || usable[i - 1].first.first > 0) nearest.push_back(usable[i - 1].second);
  }
  return nearest;
}

bool Round::KeepFree(const WaitingJob& job) {
  if (job.slots == 1 && job.memory == 0) return false;
  const auto [nearest, is_new] = to_keep_.try_emplace({job.kind, Size{job.slots, job.memory}});
  if (is_new) nearest->second = FindNearest(job);
  if (nearest->second.empty()) return false;
  Room& room = RoomOf(*nearest->second.back());
  nearest->second.pop_back();
  for (size_t kind = 0; kind < free_.size(); ++kind) free_[kind] -= std::exchange(room.slots[kind], 0);
  preemptible_slots_ -= std::exchange(room.preemptible.slots, 0);
  return true;
}

Round::Room& Round::RoomOf(const TrackerSlots& tracker) {
  const Room whole{{tracker.free_maps, tracker.free_reduces}, tracker.free_memory, tracker.preemptible};
  return rooms_.try_emplace(&tracker, whole).first->second;
}

Round::Size Round::Usable(const TrackerSlots& tracker, TaskKind kind, bool with_preemptible) {
  const auto changed = rooms_.find(&tracker);
  const Room room = changed != rooms_.end()
                        ? changed->second
                        : Room{{tracker.free_maps, tracker.free_reduces}, tracker.free_memory, tracker.preemptible};
  const uint32_t slots = room.slots[static_cast<size_t>(kind)];
  if (!with_preemptible) return {slots, room.memory};
  return {slots + (kind == TaskKind::kReduce ? room.preemptible.slots : 0), room.memory + room.preemptible.memory};
}

// Takes first what is free, and then what is preemptible.
void Round::TakeRoom(const TrackerSlots& tracker, const WaitingJob& job) {
  Room& room = RoomOf(tracker);
  const auto kind = static_cast<size_t>(job.kind);
  const uint64_t memory = MemoryOnTracker(job, tracker);
  const ReducerRoom missing{job.slots - std::min(job.slots, room.slots[kind]), memory - std::min(memory, room.memory)};
  room.slots[kind] -= job.slots - missing.slots;
  free_[kind] -= job.slots - missing.slots;
  room.memory -= memory - missing.memory;
  if (missing == ReducerRoom{}) return;
  room.preemptible.slots -= missing.slots;
  preemptible_slots_ -= missing.slots;
  room.preemptible.memory -= missing.memory;
  ReducerRoom& shortage = shortages_[tracker.name];
  shortage.slots += missing.slots;
  shortage.memory += missing.memory;
}

void Round::BeginPass(const WaitingJob& job, Search& search, int pass) {
  const bool preempts = pass == kPreemptPass;
  search.pass = pass;
  search.trackers.clear();
  search.has_room = false;
  const std::tuple size(job.kind, Size{job.slots, job.memory}, preempts);
  if (too_large_.contains(size)) return;
  const SlotTable::Trackers &free = trackers_.with_free(job.kind), &preemptible = trackers_.with_preemptible();
  // Preemption frees no map slot, so a map needs a tracker that is in both lists.
  const bool takes_free = !preempts || (job.kind == TaskKind::kMap && free.size() < preemptible.size());
  for (const TrackerSlots* tracker : takes_free ? free : preemptible) {
    const auto [slots, memory] = Usable(*tracker, job.kind, preempts);
    if (CountFitting(slots, memory, *tracker, job) == 0) continue;
    search.trackers.emplace_back(slots, -static_cast<int>(search.trackers.size()), tracker);
  }
  std::ranges::make_heap(search.trackers);
  search.has_room = !search.trackers.empty();
  if (!search.has_room) too_large_.insert(size);
}

std::optional<Assignment> Round::Take(const WaitingJob& job, int first_pass, int last_pass) {
  Search& search = SearchOf(job);
  if (search.taken.size() == job.pending->size(job.kind) || search.pass > last_pass) return std::nullopt;
  if (search.pass < first_pass) BeginPass(job, search, first_pass);
  while (!search.trackers.empty() || search.pass < last_pass) {
    if (search.trackers.empty()) {
      BeginPass(job, search, search.pass + 1);
      continue;
    }
    std::ranges::pop_heap(search.trackers);
    const auto [listed_slots, order, tracker] = search.trackers.back();
    search.trackers.pop_back();
    const auto [slots, memory] = Usable(*tracker, job.kind, search.pass == kPreemptPass);
    if (CountFitting(slots, memory, *tracker, job) == 0) continue;
    // If another job has taken slots there, the tracker only goes back into the heap.
    const std::optional<uint32_t> index = slots == listed_slots ? Pick(job, search, *tracker) : std::nullopt;
    if (slots == listed_slots && !index) continue;
    search.trackers.emplace_back(index ? slots - job.slots : slots, ++next_order_, tracker);
    std::ranges::push_heap(search.trackers);
    if (!index) continue;
    search.taken.insert(*index);
    TakeRoom(*tracker, job);
    const Locality locality = std::min(static_cast<Locality>(search.pass), Locality::kAny);
    return Assignment{{std::string(job.id), job.kind, *index}, tracker->name, locality};
  }
  return std::nullopt;
}

std::optional<uint32_t> Round::Pick(const WaitingJob& job, Search& search, const TrackerSlots& tracker) const {
  const auto first_on = [&](const std::string& host) -> std::optional<uint32_t> {
    const PendingTasks::HostMaps* maps = job.pending->on_host(host);
    return maps == nullptr ? std::nullopt : First(job, search, maps, tracker);
  };
  if (search.pass == static_cast<int>(Locality::kNode)) return first_on(tracker.host);
  if (search.pass != static_cast<int>(Locality::kRack)) return First(job, search, nullptr, tracker);
  for (const TrackerSlots* other : trackers_.in_rack(tracker.rack)) {
    if (other->host == tracker.host) continue;
    if (const auto index = first_on(other->host)) return index;
  }
  return std::nullopt;
}

// The candidates are the maps of `host`, or all tasks if that is null.
std::optional<uint32_t> Round::First(const WaitingJob& job, Search& search, const PendingTasks::HostMaps* host,
                                     const TrackerSlots& tracker) const {
  const auto next = [&](uint32_t from) { return job.pending->Next(job.kind, host, from); };
  if (!next(0)) return std::nullopt;
  // A tracker that the whole job avoids can take only a task that avoids all others too, so the rest need not be tried.
  if (IsAvoided(job, {}, tracker.name) && !MayRun(job, {}, tracker)) {
    for (const auto& [task, avoid] : job.pending->all_avoids()) {
      const bool waits = task.first == job.kind && next(task.second) == task.second && !search.taken.contains(task.second);
      if (waits && MayRun(job, avoid, tracker)) return task.second;
    }
    return std::nullopt;
  }
  uint32_t& first = search.first[host];
  std::optional<uint32_t> index = next(first);
  for (; index && search.taken.contains(*index); index = next(first)) first = *index + 1;
  while (index && (search.taken.contains(*index) || !MayRun(job, job.pending->avoids(job.kind, *index), tracker))) {
    index = next(*index + 1);
  }
  return index;
}

bool Round::MayRun(const WaitingJob& job, std::span<const std::string> avoid, const TrackerSlots& tracker) const {
  if (job.may_use_avoided || !IsAvoided(job, avoid, tracker.name)) return true;
  // A full tracker is worth waiting for, if it can ever have room for the task.
  return std::ranges::none_of(trackers_.all(), [&](const auto& named) {
    return !IsAvoided(job, avoid, named.first) && CountFittingEver(named.second, job) > 0;
  });
}

}  // namespace tusk::mr::jobtracker
