#include "python/bridge/stage_state.h"

#include "common/base/byte_codec.h"

namespace tusk::python {

EntryColumns StageState::Fetch(Table table, const Parts& keys) {
  EntryColumns found;
  const auto add = [&found](std::string_view key, std::string_view cell, std::string_view value) {
    found.keys.Add(key);
    found.cells.Add(cell);
    found.values.Add(value);
  };
  if (table != kKeyed) {
    for (const auto& [place, value] : ResidentOf(table).entries) add(place.first, place.second, value);
    return found;
  }
  for (const std::string_view key : keys) {
    keyed_.Turn(key);
    cells_.Each([&](const std::string& cell, const std::string& value) { add(key, cell, value); });
  }
  return found;
}

void StageState::Change(Table table, std::string_view key, std::string_view cell, std::string_view value) {
  if (table == kKeyed) {
    keyed_.Turn(key);
    return value.empty() ? cells_.Remove(cell) : cells_.Set(std::string(cell), std::string(value));
  }
  Resident& resident = ResidentOf(table);
  const KeyAndCell& place = *resident.changed.emplace(key, cell).first;
  if (value.empty()) {
    resident.entries.erase(place);
  } else {
    resident.entries[place] = value;
  }
}

void StageState::SaveChanges(stream::StateChanges* changes) {
  keyed_.SaveChanges(changes);
  stream::KeyBytes key_bytes;
  for (const int64_t table : {kTimers, kShared}) {
    Resident& resident = ResidentOf(table);
    for (const KeyAndCell& place : std::exchange(resident.changed, {})) {
      const uint32_t group = table == kShared ? stream::kAllTasks : stream::KeyGroupOf(key_bytes.Of(place.first));
      ByteWriter name;
      name.Text(place.first);
      name.Bytes(place.second);
      if (const auto entry = resident.entries.find(place); entry != resident.entries.end()) {
        changes->Put(-table, group, name.view(), entry->second);
      } else {
        changes->Remove(-table, group, name.view());
      }
    }
  }
}

void StageState::ChangeAll() {
  keyed_.ChangeAll();
  for (Resident* resident : {&timers_, &shared_}) {
    for (const auto& entry : resident->entries) resident->changed.insert(entry.first);
  }
}

bool StageState::Load(const stream::StateEntry& entry) {
  if (entry.section != -kTimers && entry.section != -kShared) return keyed_.Load(entry);
  ByteReader name(entry.key);
  const std::string_view key = name.Text();
  ResidentOf(-entry.section).entries[KeyAndCell(key, name.Rest())] = entry.value;
  return name.ok();
}

}  // namespace tusk::python
