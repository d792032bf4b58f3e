#include "mapreduce/jobtracker/slot_table.h"

#include <utility>

namespace tusk::mr::jobtracker {

void SlotTable::Set(TrackerSlots slots) {
  const auto known = by_name_.find(slots.name);
  if (known != by_name_.end() && known->second->host == slots.host && known->second->rack == slots.rack) {
    SetFree(*known->second, slots.free_maps, slots.free_reduces);
    *known->second = std::move(slots);
    return;
  }
  const std::string name = slots.name;
  Remove(name);
  const uint32_t maps = std::exchange(slots.free_maps, 0), reduces = std::exchange(slots.free_reduces, 0);
  auto& [key, added] = *trackers_.emplace(name, std::move(slots)).first;
  by_name_[key] = &added;
  by_rack_[added.rack].insert(&added);
  hosts_.insert(added.host);
  SetFree(added, maps, reduces);
}

void SlotTable::Remove(const std::string& name) {
  const auto known = trackers_.find(name);
  if (known == trackers_.end()) return;
  TrackerSlots& tracker = known->second;
  SetFree(tracker, 0, 0);
  by_rack_[tracker.rack].erase(&tracker);
  hosts_.erase(hosts_.find(tracker.host));
  by_name_.erase(name);
  trackers_.erase(known);
}

void SlotTable::SetFree(TrackerSlots& tracker, uint32_t maps, uint32_t reduces) {
  const auto update = [this, &tracker](TaskKind kind, uint32_t before, uint32_t after) {
    Trackers& trackers = with_free_[static_cast<size_t>(kind)];
    if (before == 0 && after > 0) trackers.insert(&tracker);
    if (before > 0 && after == 0) trackers.erase(&tracker);
  };
  free_maps_ += maps - tracker.free_maps;
  update(TaskKind::kMap, std::exchange(tracker.free_maps, maps), maps);
  update(TaskKind::kReduce, std::exchange(tracker.free_reduces, reduces), reduces);
}

}  // namespace tusk::mr::jobtracker
