// Which waiting task runs where: a pure policy, no clock, no state.
//
// Rules, in order:
//   1. Each job gets what it is due (fair_share.h), in the order of submission; what one cannot use goes to those that may have
//      more.
//   2. A map goes to a tracker on a host that has its input, else to one in such a host's rack, else to any; over all free slots,
//      closer pairs are made first. Trackers with more free slots are served first, one task at a time, so that load spreads.
//      A job may be told to leave slots free that are too far from its input (`farthest`): a closer one may be free in a moment.
//   3. A task runs where as many slots and as much memory are free as it needs. For a job whose tasks need more than one slot
//      has, the tracker that comes nearest is kept free until one fits: smaller tasks of younger jobs would always be faster.
//   4. Reduces start when 1 in 20 of their job's maps is done (jobs of fewer than 20 maps: at once), for the shuffle to overlap.
//      Until the last map is done they are early, and get only the room that no runnable task of any job can use. A runnable task
//      that finds no free room reserves that of reducers which wait for maps, and the caller is told to preempt them.
//   5. A task avoids trackers on which it failed, and trackers on which its job failed kJobFailures times. It does not if no
//      other tracker could ever take it, or if its job has waited too long for one (`may_use_avoided`).
// Thread: pure function.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "mapreduce/jobtracker/pending_tasks.h"
#include "mapreduce/jobtracker/slot_table.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

inline constexpr uint32_t kJobFailures = 3;

enum class Locality : uint8_t { kNode, kRack, kAny };

struct WaitingJob {
  std::string id;
  const PendingTasks* pending = nullptr;
  uint32_t maps = 0, maps_done = 0;
  const std::set<std::string>* unwanted = nullptr;  // trackers that failed too many of its tasks; null: none
  // Tasks that it is due now, on top of those that run; and whether it may have more when slots stay free.
  uint32_t due_maps = std::numeric_limits<uint32_t>::max(), due_reduces = std::numeric_limits<uint32_t>::max();
  bool more = true;
  // How far from their input its maps may run; of no meaning while none of them waits for input on a tracker's host.
  Locality farthest = Locality::kAny;
  // Of each task.
  uint32_t slots = 1;
  uint64_t memory = 0;  // bytes; 0: that of its slots
  // For maps and for reduces: whether tasks may run on trackers that they would avoid.
  std::array<bool, 2> may_use_avoided{};
  bool may_start_early_reduces = true;

  bool has_runnable_reduces() const { return maps_done >= maps && !pending->empty(TaskKind::kReduce); }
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

bool ReducesMayStart(uint32_t maps, uint32_t maps_done);

// For each tracker, how much of its preemptible room runnable tasks have reserved.
using Shortages = std::map<std::string, ReducerRoom>;

// `trackers`: all that are alive and may be given work, also those without a free slot. No task is assigned twice.
std::vector<Assignment> Schedule(const SlotTable& trackers, std::span<const WaitingJob> jobs, Shortages* shortages = nullptr);

}  // namespace tusk::mr::jobtracker
