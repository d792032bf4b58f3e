// The slots of the TaskTrackers that may be given work, indexed so that a scheduling round looks only at those with room.
//
// Thread: jobtracker loop.
#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

// Reduce slots and bytes of memory.
struct ReducerRoom {
  uint32_t slots = 0;
  uint64_t memory = 0;
  bool operator==(const ReducerRoom&) const = default;
};

struct TrackerSlots {
  std::string name, host, rack;
  uint32_t free_maps = 0, free_reduces = 0;
  uint64_t free_memory = std::numeric_limits<uint64_t>::max();  // bytes
  uint64_t slot_memory = 0;                                     // what a task takes at least for each of its slots
  // When nothing runs there.
  uint32_t maps = std::numeric_limits<uint32_t>::max(), reduces = std::numeric_limits<uint32_t>::max();
  uint64_t memory = std::numeric_limits<uint64_t>::max();
  // The map slots and the memory that tasks of streams hold. They never become free.
  uint32_t endless_maps = 0;
  uint64_t endless_memory = 0;
  // What would become free without the reducers that wait for maps.
  ReducerRoom preemptible{};

  bool operator==(const TrackerSlots&) const = default;
};

class SlotTable {
 public:
  struct NameOrder {
    bool operator()(const TrackerSlots* a, const TrackerSlots* b) const { return a->name < b->name; }
  };
  using Trackers = std::set<const TrackerSlots*, NameOrder>;

  SlotTable() = default;
  SlotTable(const SlotTable&) = delete;

  // Adds the tracker, or replaces the one of the same name.
  void Set(TrackerSlots slots);
  void Remove(const std::string& name);

  const std::map<std::string, TrackerSlots>& all() const { return trackers_; }
  const Trackers& with_free(TaskKind kind) const { return with_free_[static_cast<size_t>(kind)]; }
  const Trackers& with_preemptible() const { return with_preemptible_; }
  // The rack must be that of a tracker in the table.
  const Trackers& in_rack(const std::string& rack) const { return by_rack_.at(rack); }
  bool HasHost(const std::string& host) const { return hosts_.contains(host); }
  uint64_t free_slots(TaskKind kind) const { return kind == TaskKind::kMap ? free_maps_ : free_reduces_; }
  uint64_t preemptible_slots() const { return preemptible_slots_; }

 private:
  // Changes the tracker's free slots, and the indexes with them.
  void SetFree(TrackerSlots& tracker, uint32_t maps, uint32_t reduces, ReducerRoom preemptible);

  std::map<std::string, TrackerSlots> trackers_;
  // For the lookups of each scheduling round. It refers to `trackers_`.
  std::unordered_map<std::string_view, TrackerSlots*> by_name_;
  std::array<Trackers, 2> with_free_;
  Trackers with_preemptible_;
  std::unordered_map<std::string, Trackers> by_rack_;
  std::unordered_multiset<std::string> hosts_;
  uint64_t free_maps_ = 0, free_reduces_ = 0, preemptible_slots_ = 0;
};

}  // namespace tusk::mr::jobtracker
