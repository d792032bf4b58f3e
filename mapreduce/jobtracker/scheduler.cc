#include "mapreduce/jobtracker/scheduler.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <unordered_map>
#include <unordered_set>

namespace tusk::mr::jobtracker {
namespace {

class Round {
 public:
  Round(const SlotTable& trackers, std::span<const WaitingJob> jobs) : trackers_(trackers), jobs_(jobs) {}

  std::vector<Assignment> Run(Shortages* shortages) {
    for (const WaitingJob& job : jobs_) Serve(job, job.due_maps, job.due_reduces, true);
    for (const WaitingJob& job : jobs_) {
      if (job.more) Serve(job, kAll, kAll, false);
    }
    ServeEarlyReduces();
    if (shortages != nullptr) *shortages = std::move(shortages_);
    return std::move(result_);
  }

 private:
  static constexpr uint32_t kAll = std::numeric_limits<uint32_t>::max();

  // A task starts in free room, or only reserves free room, or reserves room that may also be preemptible.
  enum class Placement : uint8_t { kStart, kReserve, kPreempt };
  // What is left of a tracker in this round.
  struct Room {
    std::array<uint32_t, 2> slots{};
    uint64_t memory = 0;
    ReducerRoom preemptible;

    uint32_t& of(TaskKind kind) { return slots[static_cast<size_t>(kind)]; }
    // Returns slots and memory.
    std::pair<uint32_t, uint64_t> Usable(TaskKind kind, Placement placement) {
      if (placement != Placement::kPreempt) return {of(kind), memory};
      return {of(kind) + (kind == TaskKind::kReduce ? preemptible.slots : 0), memory + preemptible.memory};
    }
  };
  // The tasks of one kind that a job was given in this round.
  struct Taken {
    std::unordered_set<uint32_t> tasks;
    // For each list of candidates, a task below which all are taken. Without it, filling an idle cluster would take quadratic time.
    std::unordered_map<const PendingTasks::HostMaps*, uint32_t> first;
  };

  // At most so many more runnable tasks of the job; `due`: it has a right to them.
  void Serve(const WaitingJob& job, uint32_t maps, uint32_t reduces, bool due) {
    const Locality farthest = job.farthest != Locality::kAny && HasNear(job) ? job.farthest : Locality::kAny;
    for (const Locality locality : {Locality::kNode, Locality::kRack, Locality::kAny}) {
      if (locality > farthest) break;
      maps -= Assign(job, TaskKind::kMap, locality, maps);
    }
    if (farthest == Locality::kAny) maps -= Assign(job, TaskKind::kMap, Locality::kAny, maps, Placement::kPreempt);
    if (due && maps > 0) KeepFree(job, TaskKind::kMap);
    if (!job.has_runnable_reduces()) return;
    reduces -= Assign(job, TaskKind::kReduce, Locality::kAny, reduces);
    reduces -= Assign(job, TaskKind::kReduce, Locality::kAny, reduces, Placement::kPreempt);
    if (due && reduces > 0) KeepFree(job, TaskKind::kReduce);
  }

  static bool HasEarlyReduces(const WaitingJob& job) {
    return job.may_start_early_reduces && job.maps_done < job.maps && ReducesMayStart(job.maps, job.maps_done) &&
           !job.pending->empty(TaskKind::kReduce);
  }

  void ServeEarlyReduces() {
    if (trackers_.with_free(TaskKind::kReduce).empty() || std::ranges::none_of(jobs_, HasEarlyReduces)) return;
    // Maps that wait for a closer slot will need the memory of a far one in a moment.
    for (const WaitingJob& job : jobs_) {
      if (job.farthest == Locality::kAny) continue;
      const auto placed = static_cast<uint32_t>(taken_[{&job, TaskKind::kMap}].tasks.size());
      Assign(job, TaskKind::kMap, Locality::kAny, job.more ? kAll : job.due_maps - placed, Placement::kReserve);
    }
    for (const WaitingJob& job : jobs_) {
      if (HasEarlyReduces(job)) Assign(job, TaskKind::kReduce, Locality::kAny, job.due_reduces);
    }
    for (const WaitingJob& job : jobs_) {
      if (HasEarlyReduces(job) && job.more) Assign(job, TaskKind::kReduce, Locality::kAny, kAll);
    }
  }

  // For a large task that found no place: of the trackers that could ever hold it, the one that is nearest to it.
  void KeepFree(const WaitingJob& job, TaskKind kind) {
    const bool large = job.slots > 1 || job.memory > 0;
    if (!large || taken_[{&job, kind}].tasks.size() == job.pending->size(kind)) return;
    Room* nearest = nullptr;
    for (const auto& [name, tracker] : trackers_.all()) {
      if (!CanEverHold(tracker, job, kind)) continue;
      Room& room = RoomOf(tracker);
      if (nearest == nullptr || nearest->Usable(kind, Placement::kPreempt) < room.Usable(kind, Placement::kPreempt))
        nearest = &room;
    }
    if (nearest == nullptr) return;
    nearest->slots = {};
    nearest->preemptible.slots = 0;
  }

  static bool CanEverHold(const TrackerSlots& tracker, const WaitingJob& job, TaskKind kind) {
    const uint32_t slots = kind == TaskKind::kMap ? tracker.maps - std::min(tracker.maps, tracker.endless_maps) : tracker.reduces;
    return slots >= job.slots && tracker.memory - tracker.endless_memory >= MemoryOf(job, tracker);
  }

  static uint64_t MemoryOf(const WaitingJob& job, const TrackerSlots& tracker) {
    return std::max(job.memory, job.slots * tracker.slot_memory);
  }

  bool HasNear(const WaitingJob& job) const {
    return job.pending->WaitsForHost([this](const std::string& host) { return trackers_.HasHost(host); });
  }

  Room& RoomOf(const TrackerSlots& tracker) {
    const Room whole{{tracker.free_maps, tracker.free_reduces}, tracker.free_memory, tracker.preemptible};
    return rooms_.try_emplace(&tracker, whole).first->second;
  }

  // Takes the room for one task: first what is free, and then what is preemptible.
  void TakeRoom(const TrackerSlots& tracker, const WaitingJob& job, TaskKind kind) {
    Room& room = RoomOf(tracker);
    const uint64_t memory = MemoryOf(job, tracker);
    const ReducerRoom missing{job.slots - std::min(job.slots, room.of(kind)), memory - std::min(memory, room.memory)};
    room.of(kind) -= job.slots - missing.slots;
    room.memory -= memory - missing.memory;
    if (missing == ReducerRoom{}) return;
    room.preemptible.slots -= missing.slots;
    room.preemptible.memory -= missing.memory;
    ReducerRoom& shortage = shortages_[tracker.name];
    shortage.slots += missing.slots;
    shortage.memory += missing.memory;
  }

  const SlotTable::Trackers& Candidates(TaskKind kind, Placement placement) const {
    const SlotTable::Trackers &free = trackers_.with_free(kind), &preemptible = trackers_.with_preemptible();
    if (placement != Placement::kPreempt) return free;
    // Preemption frees no map slot, so a map needs a tracker that is in both lists.
    return kind == TaskKind::kMap && free.size() < preemptible.size() ? free : preemptible;
  }

  // One task at a time to the tracker with most free slots, until no tracker can take one of this job.
  uint32_t Assign(const WaitingJob& job, TaskKind kind, Locality locality, uint32_t most,
                  Placement placement = Placement::kStart) {
    Taken& taken = taken_[{&job, kind}];
    uint32_t assigned = 0;
    const auto wants_more = [&] { return assigned < most && taken.tasks.size() < job.pending->size(kind); };
    if (!wants_more() || (locality != Locality::kAny && !job.pending->has_hosts())) return 0;
    std::map<uint32_t, std::deque<const TrackerSlots*>, std::greater<>> by_free_slots;
    for (const TrackerSlots* tracker : Candidates(kind, placement)) {
      by_free_slots[RoomOf(*tracker).Usable(kind, placement).first].push_back(tracker);
    }
    while (wants_more() && !by_free_slots.empty()) {
      auto& emptiest = by_free_slots.begin()->second;
      const TrackerSlots& tracker = *emptiest.front();
      emptiest.pop_front();
      if (emptiest.empty()) by_free_slots.erase(by_free_slots.begin());
      const auto [slots, memory] = RoomOf(tracker).Usable(kind, placement);
      const bool fits = slots >= job.slots && memory >= MemoryOf(job, tracker);
      const auto index = fits ? Pick(job, kind, locality, tracker) : std::nullopt;
      if (!index) continue;  // nothing for it in this pass
      taken.tasks.insert(*index);
      ++assigned;
      TakeRoom(tracker, job, kind);
      if (placement == Placement::kStart) result_.push_back({{job.id, kind, *index}, tracker.name, locality});
      if (slots > job.slots) by_free_slots[slots - job.slots].push_front(&tracker);
    }
    return assigned;
  }

  std::optional<uint32_t> Pick(const WaitingJob& job, TaskKind kind, Locality locality, const TrackerSlots& tracker) {
    switch (locality) {
      case Locality::kNode: return FirstOn(job, tracker.host, tracker);
      case Locality::kRack:
        for (const TrackerSlots* other : trackers_.in_rack(tracker.rack)) {
          if (other->host == tracker.host) continue;
          if (const auto index = FirstOn(job, other->host, tracker)) return index;
        }
        return std::nullopt;
      case Locality::kAny: return First(job, kind, nullptr, tracker);
    }
    return std::nullopt;
  }

  std::optional<uint32_t> FirstOn(const WaitingJob& job, const std::string& host, const TrackerSlots& tracker) {
    const PendingTasks::HostMaps* maps = job.pending->on_host(host);
    return maps == nullptr ? std::nullopt : First(job, TaskKind::kMap, maps, tracker);
  }

  // The candidates are the maps of `host`, or all tasks if that is null.
  std::optional<uint32_t> First(const WaitingJob& job, TaskKind kind, const PendingTasks::HostMaps* host,
                                const TrackerSlots& tracker) {
    const auto next = [&](uint32_t from) { return job.pending->Next(kind, host, from); };
    if (!next(0)) return std::nullopt;
    Taken& taken = taken_.at({&job, kind});
    // A tracker that the whole job avoids can take only a task that avoids all others too, so the rest need not be tried.
    if (Unwanted(job, {}, tracker.name) && !MayRun(job, kind, {}, tracker)) {
      for (const auto& [task, avoid] : job.pending->all_avoids()) {
        const bool waits = task.first == kind && next(task.second) == task.second && !taken.tasks.contains(task.second);
        if (waits && MayRun(job, kind, avoid, tracker)) return task.second;
      }
      return std::nullopt;
    }
    uint32_t& first = taken.first[host];
    std::optional<uint32_t> index = next(first);
    for (; index && taken.tasks.contains(*index); index = next(first)) first = *index + 1;
    while (index && (taken.tasks.contains(*index) || !MayRun(job, kind, job.pending->avoids(kind, *index), tracker))) {
      index = next(*index + 1);
    }
    return index;
  }

  static bool Unwanted(const WaitingJob& job, std::span<const std::string> avoid, const std::string& tracker) {
    if (job.unwanted != nullptr && job.unwanted->contains(tracker)) return true;
    return std::find(avoid.begin(), avoid.end(), tracker) != avoid.end();
  }

  bool MayRun(const WaitingJob& job, TaskKind kind, std::span<const std::string> avoid, const TrackerSlots& tracker) const {
    if (!Unwanted(job, avoid, tracker.name)) return true;
    if (job.may_use_avoided[static_cast<size_t>(kind)]) return true;
    // A full tracker is worth waiting for, if it can ever have room for the task.
    return std::ranges::none_of(trackers_.all(), [&](const auto& named) {
      const TrackerSlots& other = named.second;
      return !Unwanted(job, avoid, other.name) && CanEverHold(other, job, kind);
    });
  }

  const SlotTable& trackers_;
  std::span<const WaitingJob> jobs_;
  std::map<std::pair<const WaitingJob*, TaskKind>, Taken> taken_;
  std::unordered_map<const TrackerSlots*, Room> rooms_;
  std::vector<Assignment> result_;
  Shortages shortages_;
};

}  // namespace

std::chrono::seconds RetryPatience(uint32_t failed_attempts) {
  return std::chrono::seconds(failed_attempts <= 1 ? 5 : failed_attempts == 2 ? 20 : 60);
}

bool ReducesMayStart(uint32_t maps, uint32_t maps_done) { return uint64_t{maps_done} >= maps / 20; }

std::vector<Assignment> Schedule(const SlotTable& trackers, std::span<const WaitingJob> jobs, Shortages* shortages) {
  return Round(trackers, jobs).Run(shortages);
}

}  // namespace tusk::mr::jobtracker
