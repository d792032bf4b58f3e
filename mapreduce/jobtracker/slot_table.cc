#include "mapreduce/jobtracker/slot_table.h"

#include <utility>

namespace tusk::mr::jobtracker {

void SlotTable::Set(TrackerSlots slots) {
  const auto known = by_name_.find(slots.name);
  if (known != by_name_.end() && known->second->host == slots.host && known->second->rack == slots.rack) {
    SetFree(*known->second, slots.free_maps, slots.free_reduces, slots.preemptible);
    *known->second = std::move(slots);
    return;
  }
  const std::string name = slots.name;
  Remove(name);
  const uint32_t maps = std::exchange(slots.free_maps, 0), reduces = std::exchange(slots.free_reduces, 0);
  const ReducerRoom preemptible = std::exchange(slots.preemptible, {});
  auto& [key, added] = *trackers_.emplace(name, std::move(slots)).first;
  by_name_[key] = &added;
  by_rack_[added.rack].insert(&added);
  hosts_.insert(added.host);
  SetFree(added, maps, reduces, preemptible);
}

void SlotTable::Remove(const std::string& name) {
  const auto known = trackers_.find(name);
  if (known == trackers_.end()) return;
  TrackerSlots& tracker = known->second;
  SetFree(tracker, 0, 0, {});
  by_rack_[tracker.rack].erase(&tracker);
  hosts_.erase(hosts_.find(tracker.host));
  by_name_.erase(name);
  trackers_.erase(known);
}

void SlotTable::SetFree(TrackerSlots& tracker, uint32_t maps, uint32_t reduces, ReducerRoom preemptible) {
  const auto update = [&tracker](Trackers& index, bool was_in, bool is_in) {
    if (!was_in && is_in) index.insert(&tracker);
    if (was_in && !is_in) index.erase(&tracker);
  };
  update(with_free_[static_cast<size_t>(TaskKind::kMap)], tracker.free_maps > 0, maps > 0);
  update(with_free_[static_cast<size_t>(TaskKind::kReduce)], tracker.free_reduces > 0, reduces > 0);
  update(with_preemptible_, tracker.preemptible != ReducerRoom{}, preemptible != ReducerRoom{});
  free_maps_ = free_maps_ + maps - tracker.free_maps;
  free_reduces_ = free_reduces_ + reduces - tracker.free_reduces;
  preemptible_slots_ = preemptible_slots_ + preemptible.slots - tracker.preemptible.slots;
  tracker.free_maps = maps;
  tracker.free_reduces = reduces;
  tracker.preemptible = preemptible;
}

}  // namespace tusk::mr::jobtracker
