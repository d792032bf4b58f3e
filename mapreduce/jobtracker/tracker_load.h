// Adds up the slots and the memory that attempts hold on one TaskTracker.
//
// Thread: values.
#pragma once

#include <array>
#include <cstdint>

#include "mapreduce/jobtracker/tracker_table.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

// A slot whose task is over before the next one can arrive is idle most of the time: so many short tasks share one.
inline constexpr uint32_t kShortTasksPerSlot = 4;

struct AttemptLoad {
  TaskKind kind = TaskKind::kMap;
  uint32_t slots = 1;
  // The bytes that it needs beyond the memory of its slots.
  uint64_t extra_memory = 0;
  bool is_short = false;
  bool is_endless = false;
  bool waits_for_maps = false;
};

class TrackerLoad {
 public:
  explicit TrackerLoad(const TrackerInfo& tracker) : tracker_(&tracker) {}

  void Add(const AttemptLoad& attempt);
  void Remove(const AttemptLoad& attempt);
  uint32_t HeldSlots(TaskKind kind) const;
  uint32_t FreeSlots(TaskKind kind) const;
  // Returns the largest number if the tracker's memory is not known.
  uint64_t FreeMemory() const;

 private:
  const TrackerInfo* tracker_;
  // Both are indexed by TaskKind.
  std::array<uint32_t, 2> whole_slots_{}, shared_slots_{};
  uint64_t extra_memory_ = 0;
};

}  // namespace tusk::mr::jobtracker
