// The tasks of one job that wait for a slot, indexed by where their input lies.
//
// A bitmap says which tasks wait. The lists of the hosts keep removed tasks until they are read, so that adding or removing a task
// touches little memory, however many wait. A map must therefore have the same hosts each time that it is added.
//
// Invariants: a task is in at most once; a task is here, or has a running attempt, or is done.
// Thread:     jobtracker loop. The const methods tidy the lists.
#pragma once

#include <algorithm>
#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

class PendingTasks {
 public:
  // The maps whose input is on one host. Those before `first` do not wait, and those before `sorted` are in order.
  struct HostMaps {
    mutable std::vector<uint32_t> maps;
    mutable size_t first = 0, sorted = 0;
  };

  // `hosts`: where the task's input lies; none for reduces. `avoid`: trackers on which it failed. The same task again replaces
  // it.
  void Add(TaskKind kind, uint32_t index, const std::vector<std::string>& hosts, std::vector<std::string> avoid);
  void Remove(TaskKind kind, uint32_t index);
  void Clear();

  bool empty(TaskKind kind) const { return size(kind) == 0; }
  size_t size(TaskKind kind) const { return Of(kind).count; }
  // Returns the lowest waiting task that is not below `from`, among the maps of `host`, or among all tasks if that is null.
  std::optional<uint32_t> Next(TaskKind kind, const HostMaps* host, uint32_t from) const;
  // Returns null if no map waits for the host. The result is valid until the next Add or Remove.
  const HostMaps* on_host(const std::string& host) const;
  // Returns false only if no map waits for any host.
  bool has_hosts() const { return !by_host_.empty(); }
  template <class Predicate>
  bool WaitsForHost(const Predicate& is_wanted) const {
    for (auto host = by_host_.begin(); host != by_host_.end();) {
      if (!NextOn(host->second, 0)) {
        by_host_.erase(host++);
      } else if (is_wanted((host++)->first)) {
        return true;
      }
    }
    return false;
  }
  std::span<const std::string> avoids(TaskKind kind, uint32_t index) const;
  const std::map<std::pair<TaskKind, uint32_t>, std::vector<std::string>>& all_avoids() const { return avoid_; }

 private:
  struct Bitmap {
    std::vector<uint64_t> words;
    size_t count = 0;
    // The words before this one are 0.
    mutable size_t first_word = 0;

    bool Has(uint32_t index) const { return index / 64 < words.size() && (words[index / 64] >> (index % 64) & 1) != 0; }
    std::optional<uint32_t> Next(uint32_t from) const;
  };

  const Bitmap& Of(TaskKind kind) const { return waiting_[static_cast<size_t>(kind)]; }
  std::optional<uint32_t> NextOn(const HostMaps& host, uint32_t from) const;

  std::array<Bitmap, 2> waiting_;
  mutable boost::unordered_flat_map<std::string, HostMaps, std::hash<std::string>> by_host_;
  std::map<std::pair<TaskKind, uint32_t>, std::vector<std::string>> avoid_;
};

}  // namespace tusk::mr::jobtracker
