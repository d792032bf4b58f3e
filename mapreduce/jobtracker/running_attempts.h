// Attempts that run, as far as the JobTracker knows: launched by it, or listed by a TaskTracker that registered again.
//
// Thread:   jobtracker loop.
// Recovery: none is journaled; trackers list theirs.
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/jobtracker/state/by_name.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

struct RunningAttempt {
  std::string tracker;
  int64_t started_ms = 0;
  float progress = 0;
  bool commit_pending = false;
  // A tracker has listed it at its registration, and has not reported its progress yet.
  bool progress_unknown = false;
  // Its part of the job's progress, in millionths of a task; nothing once another attempt has finished the task.
  uint32_t counted_progress = 0;
  // The length of the job's list of map events at its launch. It is 0 for an attempt of an earlier leader, which may be of any age.
  uint32_t events_at_launch = 0;
};

// Identifies a task within its job.
inline uint64_t TaskKey(const TaskId& task) { return uint64_t{task.index} * 2 + static_cast<uint64_t>(task.kind); }

class RunningAttempts {
 public:
  void Add(const AttemptId& id, RunningAttempt attempt);  // replaces
  bool Remove(const AttemptId& id);
  // Counts `progress` for the attempt's job, instead of what was counted for the attempt before.
  void CountProgress(const AttemptId& id, float progress);
  RunningAttempt* Find(const AttemptId& id);
  const RunningAttempt* Find(const AttemptId& id) const;

  // These three are in order.
  std::vector<AttemptId> OfTask(const TaskId& task) const;
  std::vector<AttemptId> OfJob(std::string_view job) const;
  const std::set<AttemptId>& OfTracker(std::string_view tracker) const;
  uint32_t Count(std::string_view tracker, TaskKind kind) const;
  uint32_t CountOfJob(std::string_view job, TaskKind kind) const;
  uint32_t CountOfJob(std::string_view job) const { return CountOfJob(job, TaskKind::kMap) + CountOfJob(job, TaskKind::kReduce); }
  // Returns the sum of what was counted, in tasks.
  double ProgressOfJob(std::string_view job, TaskKind kind) const;
  size_t size() const { return size_; }

 private:
  struct Totals {
    uint32_t attempts = 0;
    uint64_t progress = 0;
  };
  // Each report of a tracker looks its attempts up, so that must not take longer in a larger cluster.
  struct JobAttempts {
    boost::unordered_flat_map<uint64_t, std::map<uint32_t, RunningAttempt>> by_task;  // by TaskKey, and then by number
    std::array<Totals, 2> totals{};                                                   // maps, reduces
  };

  const std::map<uint32_t, RunningAttempt>* FindTask(const TaskId& task) const;

  ByName<JobAttempts> jobs_;
  ByName<std::set<AttemptId>> by_tracker_;
  size_t size_ = 0;
};

}  // namespace tusk::mr::jobtracker
