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

  std::vector<Assignment> Run() {
    for (const WaitingJob& job : jobs_) Serve(job, job.due_maps, job.due_reduces, true);
    constexpr uint32_t kAll = std::numeric_limits<uint32_t>::max();
    for (const WaitingJob& job : jobs_) {
      if (job.more) Serve(job, kAll, kAll, false);
    }
    return std::move(result_);
  }

 private:
  // What is left of a tracker in this round.
  struct Room {
    std::array<uint32_t, 2> slots{};
    uint64_t memory = 0;
    uint32_t& of(TaskKind kind) { return slots[static_cast<size_t>(kind)]; }
  };
  // The tasks of one kind that a job was given in this round.
  struct Taken {
    std::unordered_set<uint32_t> tasks;
    // For each list of candidates, a task below which all are taken. Without it, filling an idle cluster would take quadratic time.
    std::unordered_map<const PendingTasks::HostMaps*, uint32_t> first;
  };

  // At most so many more tasks of the job; `due`: it has a right to them.
  void Serve(const WaitingJob& job, uint32_t maps, uint32_t reduces, bool due) {
    const Locality farthest = job.farthest != Locality::kAny && HasNear(job) ? job.farthest : Locality::kAny;
    for (const Locality locality : {Locality::kNode, Locality::kRack, Locality::kAny}) {
      if (locality > farthest) break;
      maps -= Assign(job, TaskKind::kMap, locality, maps);
    }
    if (due && maps > 0) KeepFree(job, TaskKind::kMap);
    if (!ReducesMayStart(job.maps, job.maps_done)) return;
    reduces -= Assign(job, TaskKind::kReduce, Locality::kAny, reduces);
    if (due && reduces > 0) KeepFree(job, TaskKind::kReduce);
  }

  // For a large task that found no place: of the trackers that could ever hold it, the one that is nearest to it.
  void KeepFree(const WaitingJob& job, TaskKind kind) {
    const bool large = job.slots > 1 || job.memory > 0;
    if (!large || taken_[{&job, kind}].tasks.size() == job.pending->size(kind)) return;
    Room* nearest = nullptr;
    for (const auto& [name, tracker] : trackers_.all()) {
      if ((kind == TaskKind::kMap ? tracker.maps : tracker.reduces) < job.slots || tracker.memory < job.memory) continue;
      Room& room = RoomOf(tracker);
      if (nearest == nullptr || std::pair(nearest->of(kind), nearest->memory) < std::pair(room.of(kind), room.memory)) {
        nearest = &room;
      }
    }
    if (nearest != nullptr) nearest->slots = {};
  }

  static uint64_t MemoryOf(const WaitingJob& job, const TrackerSlots& tracker) {
    return std::max(job.memory, job.slots * tracker.slot_memory);
  }

  bool HasNear(const WaitingJob& job) const {
    return job.pending->WaitsForHost([this](const std::string& host) { return trackers_.HasHost(host); });
  }

  Room& RoomOf(const TrackerSlots& tracker) {
    return rooms_.try_emplace(&tracker, Room{{tracker.free_maps, tracker.free_reduces}, tracker.free_memory}).first->second;
  }

  // One task at a time to the tracker with most free slots, until no tracker can take one of this job.
  uint32_t Assign(const WaitingJob& job, TaskKind kind, Locality locality, uint32_t most) {
    Taken& taken = taken_[{&job, kind}];
    uint32_t assigned = 0;
    const auto wants_more = [&] { return assigned < most && taken.tasks.size() < job.pending->size(kind); };
    if (!wants_more() || (locality != Locality::kAny && !job.pending->has_hosts())) return 0;
    std::map<uint32_t, std::deque<const TrackerSlots*>, std::greater<>> by_free_slots;
    for (const TrackerSlots* tracker : trackers_.with_free(kind)) by_free_slots[RoomOf(*tracker).of(kind)].push_back(tracker);
    while (wants_more() && !by_free_slots.empty()) {
      auto& emptiest = by_free_slots.begin()->second;
      const TrackerSlots& tracker = *emptiest.front();
      emptiest.pop_front();
      if (emptiest.empty()) by_free_slots.erase(by_free_slots.begin());
      Room& room = RoomOf(tracker);
      const bool fits = room.of(kind) >= job.slots && room.memory >= MemoryOf(job, tracker);
      const auto index = fits ? Pick(job, kind, locality, tracker) : std::nullopt;
      if (!index) continue;  // nothing for it in this pass
      taken.tasks.insert(*index);
      ++assigned;
      room.of(kind) -= job.slots;
      room.memory -= MemoryOf(job, tracker);
      result_.push_back({{job.id, kind, *index}, tracker.name, locality});
      if (room.of(kind) > 0) by_free_slots[room.of(kind)].push_front(&tracker);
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
      const uint32_t slots = kind == TaskKind::kMap ? other.maps - std::min(other.maps, other.endless_maps) : other.reduces;
      return !Unwanted(job, avoid, other.name) && slots >= job.slots && other.memory >= job.memory;
    });
  }

  const SlotTable& trackers_;
  std::span<const WaitingJob> jobs_;
  std::map<std::pair<const WaitingJob*, TaskKind>, Taken> taken_;
  std::unordered_map<const TrackerSlots*, Room> rooms_;
  std::vector<Assignment> result_;
};

}  // namespace

std::chrono::seconds RetryPatience(uint32_t failed_attempts) {
  return std::chrono::seconds(failed_attempts <= 1 ? 5 : failed_attempts == 2 ? 20 : 60);
}

bool ReducesMayStart(uint32_t maps, uint32_t maps_done) { return uint64_t{maps_done} >= maps / 20; }

std::vector<Assignment> Schedule(const SlotTable& trackers, std::span<const WaitingJob> jobs) {
  return Round(trackers, jobs).Run();
}

}  // namespace tusk::mr::jobtracker
