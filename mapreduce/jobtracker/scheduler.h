// Which waiting task runs where: a pure policy without a clock. The caller says whose turn it is (share_tree.h).
//
// Rules:
//   1. A map goes to a tracker on a host that has its input, else to one in such a host's rack, else to any. Trackers with more
//      free slots are served first, so that load spreads. A job may be told to pass over slots that are too far from its input
//      (`farthest`): a closer one may be free in a moment.
//   2. A task runs where as many slots and as much memory are free as it needs. For tasks that need more than one slot has, the
//      trackers that come nearest can be kept free until one fits: smaller tasks of other jobs would always be faster.
//   3. A task that finds no free room can reserve that of reducers which wait for maps. The caller then preempts them.
//   4. A task avoids trackers on which it failed, and trackers on which its job failed kJobFailures times. It does not if no
//      other tracker could ever take it, or if its job has waited too long for one (`may_use_avoided`).
// Thread: values.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "mapreduce/jobtracker/pending_tasks.h"
#include "mapreduce/jobtracker/slot_table.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

inline constexpr uint32_t kJobFailures = 3;

enum class Locality : uint8_t { kNode, kRack, kAny };

// The waiting tasks of one kind of one job.
struct WaitingJob {
  std::string_view id;
  const PendingTasks* pending = nullptr;
  TaskKind kind = TaskKind::kMap;
  const std::set<std::string>* unwanted = nullptr;  // trackers that failed too many of its tasks; null: none
  // How far from their input its maps may run; of no meaning while none of them waits for input on a tracker's host.
  Locality farthest = Locality::kAny;
  // Of each task.
  uint32_t slots = 1;
  uint64_t memory = 0;  // bytes; 0: that of its slots
  bool may_use_avoided = false;
};

struct Assignment {
  TaskId task;
  std::string tracker;
  Locality locality = Locality::kAny;
  bool operator==(const Assignment&) const = default;
};

// How long a job with so many failed attempts waits for another tracker before it uses one that it avoids. The time grows, so
// that a broken tracker in a busy cluster does not use up a task's attempts at once.
std::chrono::seconds RetryPatience(uint32_t failed_attempts);

// Reduces start when 1 in 20 of their job's maps is done, so that the shuffle overlaps with the maps.
bool ReducesMayStart(uint32_t maps, uint32_t maps_done);

// How many of the job's tasks fit into the free room of the tracker, into its room beside the tasks of streams, and into all.
uint32_t CountFittingNow(const TrackerSlots& tracker, const WaitingJob& job);
uint32_t CountFittingEver(const TrackerSlots& tracker, const WaitingJob& job);
uint32_t CountFittingWhenEmpty(const TrackerSlots& tracker, const WaitingJob& job);

// For each tracker, how much of its preemptible room runnable tasks have reserved.
using Shortages = std::map<std::string, ReducerRoom>;

// Hands out the room that is free at one moment. Neither the trackers nor the pending tasks may change while it lives.
class Round {
 public:
  // `trackers` has all that may be given work, also those without a free slot.
  explicit Round(const SlotTable& trackers);

  // Each of these takes the room for one more task, or returns false. No task is assigned twice.
  bool Start(const WaitingJob& job);
  bool ReservePreemptible(const WaitingJob& job);
  bool Reserve(const WaitingJob& job);
  // Takes the room for a task of this size that does not wait yet, and returns its tracker or null.
  const TrackerSlots* ReserveSlot(const WaitingJob& job);
  // Starts all waiting tasks, or none.
  bool StartAll(const WaitingJob& job);
  // These two follow a Start that has failed.
  bool WaitsForCloserSlot(const WaitingJob& job);
  // Keeps one more tracker free for a large task, or returns false.
  bool KeepFree(const WaitingJob& job);

  bool HasFreeSlot(TaskKind kind) const { return free_[static_cast<size_t>(kind)] > 0; }
  bool HasPreemptibleSlot() const { return preemptible_slots_ > 0; }
  const std::vector<Assignment>& assignments() const { return assignments_; }
  const Shortages& shortages() const { return shortages_; }

 private:
  // What is left of a tracker.
  struct Room {
    std::array<uint32_t, 2> slots{};
    uint64_t memory = 0;
    ReducerRoom preemptible;
  };
  // Slots and bytes.
  using Size = std::pair<uint32_t, uint64_t>;
  // One job's way through the trackers. Room and tasks only become fewer, so a tracker that had nothing is not asked again.
  struct Search {
    std::unordered_set<uint32_t> taken;
    // For each list of candidates, a task below which all are taken. Without it, filling an idle cluster would take quadratic time.
    std::unordered_map<const PendingTasks::HostMaps*, uint32_t> first;
    // The pass is a Locality, or kPreemptPass. The heap has a tracker's free slots, its order among equals, and the tracker.
    int pass = -1;
    std::vector<std::tuple<uint32_t, int, const TrackerSlots*>> trackers;
    bool has_room = false;
  };
  static constexpr int kPreemptPass = static_cast<int>(Locality::kAny) + 1;

  Search& SearchOf(const WaitingJob& job) { return searches_[{job.pending, job.kind}]; }
  Room& RoomOf(const TrackerSlots& tracker);
  Size Usable(const TrackerSlots& tracker, TaskKind kind, bool with_preemptible);
  std::vector<const TrackerSlots*> FindNearest(const WaitingJob& job);
  void BeginPass(const WaitingJob& job, Search& search, int pass);
  std::optional<Assignment> Take(const WaitingJob& job, int first_pass, int last_pass);
  void TakeRoom(const TrackerSlots& tracker, const WaitingJob& job);
  std::optional<uint32_t> Pick(const WaitingJob& job, Search& search, const TrackerSlots& tracker) const;
  std::optional<uint32_t> First(const WaitingJob& job, Search& search, const PendingTasks::HostMaps* host,
                                const TrackerSlots& tracker) const;
  bool MayRun(const WaitingJob& job, std::span<const std::string> avoid, const TrackerSlots& tracker) const;

  const SlotTable& trackers_;
  std::array<uint64_t, 2> free_;
  uint64_t preemptible_slots_;
  std::map<std::pair<const PendingTasks*, TaskKind>, Search> searches_;
  std::unordered_map<const TrackerSlots*, Room> rooms_;
  // The sizes of tasks that fit nowhere, without or with the preemptible room.
  std::set<std::tuple<TaskKind, Size, bool>> too_large_;
  // For each size, the trackers that can still be kept free.
  std::map<std::pair<TaskKind, Size>, std::vector<const TrackerSlots*>> to_keep_;
  int next_order_ = 0;
  std::vector<Assignment> assignments_;
  Shortages shortages_;
};

}  // namespace tusk::mr::jobtracker
