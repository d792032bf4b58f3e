// Timers of keys: each fires once, in order of time and then of keys.
//
// State: an entry for each timer that waits.
// Thread: the task's.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "mapreduce/datastream/state_changes.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

class Timers {
 public:
  // `section`: of the state, apart from others of the operator.
  explicit Timers(int64_t section) : section_(section) {}

  // `key`: as KeyCodec writes it. One that is there already stays the only one.
  void Set(Time time, std::string_view key);
  void Remove(Time time, std::string_view key);
  // The first at or before `time` is gone then.
  bool TakeDue(Time time, Time* due, std::string* key);
  std::optional<Time> first() const { return waiting_.empty() ? std::nullopt : std::optional(waiting_.begin()->first); }
  size_t size() const { return waiting_.size(); }

  void SaveChanges(StateChanges* changes);
  void ChangeAll() {
    for (const Timer& timer : waiting_) changed_.try_emplace(timer, false);
  }
  bool Load(const StateEntry& entry);

 private:
  using Timer = std::pair<Time, std::string>;
  const int64_t section_;
  std::set<Timer> waiting_;
  std::map<Timer, bool> changed_;  // whether it was stored before
};

}  // namespace tusk::stream
