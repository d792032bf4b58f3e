// The state of a Python stage: entries of key, cell and value, which only the worker interprets.
//
// State: keyed entries in section 0, which can spill to disk; timers in section -1; entries of all tasks in section -2.
// Thread: the task's.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "mapreduce/datastream/stream_connector.h"
#include "python/bridge/message.h"

namespace tusk::python {

struct EntryColumns {
  Column keys{}, cells{}, values{};
};

class StageState {
 public:
  enum Table : int64_t { kKeyed, kTimers, kShared, kTableCount };
  explicit StageState(const stream::Node* node) : keyed_(node, std::tie(cells_), &times_) {}

  // Only kKeyed is fetched by key. The other tables are fetched whole.
  EntryColumns Fetch(Table table, const Parts& keys);
  // An empty value removes the entry.
  void Change(Table table, std::string_view key, std::string_view cell, std::string_view value);

  // These do what the methods of Node do.
  void SaveChanges(stream::StateChanges* changes);
  void ChangeAll();
  bool Load(const stream::StateEntry& entry);
  void EndLoad() { keyed_.EndLoad(); }
  uint64_t bytes() const { return keyed_.bytes(); }
  void Spill(uint64_t amount, stream::ColdState* cold) { keyed_.Spill(amount, cold); }

 private:
  using Cells = stream::MapState<std::string, std::string>;
  using KeyAndCell = std::pair<std::string, std::string>;
  struct Resident {
    std::map<KeyAndCell, std::string> entries{};
    std::set<KeyAndCell> changed{};
  };
  Resident& ResidentOf(int64_t table) { return table == kTimers ? timers_ : shared_; }

  Cells cells_;
  stream::StateTimes times_;
  stream::KeyedCells<std::string, std::tuple<Cells&>> keyed_;
  Resident timers_, shared_;
};

}  // namespace tusk::python
