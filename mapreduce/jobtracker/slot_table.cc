#include "mapreduce/jobtracker/slot_table.h"

namespace tusk::mr::jobtracker {

void SlotTable::Set(TrackerSlots slots) {
  const auto known = trackers_.find(slots.name);
  if (known != trackers_.end() && known->second.host == slots.host && known->second.rack == slots.rack) {
    RemoveFree(known->second);
    known->second = std::move(slots);
    return AddFree(known->second);
  }
  const std::string name = slots.name;
  Remove(name);
  const TrackerSlots& added = trackers_.emplace(name, std::move(slots)).first->second;
  by_rack_[added.rack].insert(&added);
  hosts_.insert(added.host);
  AddFree(added);
}

void SlotTable::Remove(const std::string& name) {
  const auto known = trackers_.find(name);
  if (known == trackers_.end()) return;
  const TrackerSlots& tracker = known->second;
  RemoveFree(tracker);
  by_rack_[tracker.rack].erase(&tracker);
  hosts_.erase(hosts_.find(tracker.host));
  trackers_.erase(known);
}

void SlotTable::AddFree(const TrackerSlots& tracker) {
  free_maps_ += tracker.free_maps;
  if (tracker.free_maps > 0) with_free_[static_cast<size_t>(TaskKind::kMap)].insert(&tracker);
  if (tracker.free_reduces > 0) with_free_[static_cast<size_t>(TaskKind::kReduce)].insert(&tracker);
}

void SlotTable::RemoveFree(const TrackerSlots& tracker) {
  free_maps_ -= tracker.free_maps;
  for (Trackers& trackers : with_free_) trackers.erase(&tracker);
}

}  // namespace tusk::mr::jobtracker
