#include "mapreduce/jobtracker/tracker_load.h"

#include <algorithm>
#include <limits>

namespace tusk::mr::jobtracker {

void TrackerLoad::Add(const AttemptLoad& attempt) {
  auto& slots = attempt.is_short ? shared_slots_ : whole_slots_;
  slots[static_cast<size_t>(attempt.kind)] += attempt.slots;
  extra_memory_ += attempt.extra_memory;
}

void TrackerLoad::Remove(const AttemptLoad& attempt) {
  auto& slots = attempt.is_short ? shared_slots_ : whole_slots_;
  slots[static_cast<size_t>(attempt.kind)] -= attempt.slots;
  extra_memory_ -= attempt.extra_memory;
}

uint32_t TrackerLoad::HeldSlots(TaskKind kind) const {
  return whole_slots_[static_cast<size_t>(kind)] + shared_slots_[static_cast<size_t>(kind)] / kShortTasksPerSlot;
}

uint32_t TrackerLoad::FreeSlots(TaskKind kind) const {
  const uint32_t all = kind == TaskKind::kMap ? tracker_->map_slots : tracker_->reduce_slots;
  return all - std::min(all, HeldSlots(kind));
}

uint64_t TrackerLoad::FreeMemory() const {
  if (tracker_->memory == 0) return std::numeric_limits<uint64_t>::max();
  const uint64_t held = tracker_->memory_of_slot() * (HeldSlots(TaskKind::kMap) + HeldSlots(TaskKind::kReduce)) + extra_memory_;
  return tracker_->memory - std::min(tracker_->memory, held);
}

}  // namespace tusk::mr::jobtracker
