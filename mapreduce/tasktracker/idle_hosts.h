// Task hosts that wait for another job. See mapreduce/protocol/host_reuse.h.
//
// Invariant: a host stays here until it is taken or has ended, so that the TaskTracker can join it when it stops.
// Thread:    the tasktracker loop.
#pragma once

#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "mapreduce/tasktracker/task_host.h"

namespace tusk::mr::tasktracker {

class IdleHosts {
 public:
  static constexpr size_t kMaxHosts = 4;
  static constexpr std::chrono::minutes kMaxIdleTime{5};

  // `key` identifies the user and the binary. If there are too many hosts, the one that has waited longest is destroyed.
  void Add(std::string key, std::shared_ptr<TaskHost> host, TimePoint now);
  // Returns null if no host has this key.
  std::shared_ptr<TaskHost> Take(const std::string& key);
  // Destroys the hosts that have waited for too long.
  void Sweep(TimePoint now);
  std::vector<std::shared_ptr<TaskHost>> hosts() const;

 private:
  struct Entry {
    std::string key;
    std::shared_ptr<TaskHost> host;
    TimePoint deadline;
  };
  // The oldest is first.
  std::vector<Entry> entries_;
};

}  // namespace tusk::mr::tasktracker
