// Attempts that run, as far as the JobTracker knows: launched by it, or listed by a TaskTracker that registered again.
//
// Thread:   jobtracker loop.
// Recovery: none is journaled; trackers list theirs.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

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
};

class RunningAttempts {
 public:
  void Add(const AttemptId& id, RunningAttempt attempt);  // replaces
  bool Remove(const AttemptId& id);
  // Counts `progress` for the attempt's job, instead of what was counted for the attempt before.
  void CountProgress(const AttemptId& id, float progress);
  RunningAttempt* Find(const AttemptId& id);
  const RunningAttempt* Find(const AttemptId& id) const;

  std::vector<AttemptId> OfTask(const TaskId& task) const;
  std::vector<AttemptId> OfJob(std::string_view job) const;
  const std::set<AttemptId>& OfTracker(std::string_view tracker) const;
  uint32_t Count(std::string_view tracker, TaskKind kind) const;
  uint32_t CountOfJob(std::string_view job, TaskKind kind) const;
  uint32_t CountOfJob(std::string_view job) const { return CountOfJob(job, TaskKind::kMap) + CountOfJob(job, TaskKind::kReduce); }
  // Returns the sum of what was counted, in tasks.
  double ProgressOfJob(std::string_view job, TaskKind kind) const;
  size_t size() const { return attempts_.size(); }

 private:
  struct Totals {
    uint32_t attempts = 0;
    uint64_t progress = 0;
    bool operator==(const Totals&) const = default;
  };

  std::map<AttemptId, RunningAttempt> attempts_;  // ordered: a job's, and in it a task's, lie together
  std::map<std::string, std::set<AttemptId>, std::less<>> by_tracker_;
  std::map<std::string, std::array<Totals, 2>, std::less<>> counts_;  // by job; maps, reduces
};

}  // namespace tusk::mr::jobtracker
