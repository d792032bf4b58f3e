// Carries out what the engine decides: facts to the group's log, commands to trackers, work to the finisher, changes to those who
// wait. Once stopped, it does nothing more, so a term that has ended gives no orders.
//
// Thread: jobtracker loop.
// Owner:  Leadership, which also owns or outlives everything referred to here.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "common/runtime/wakeup.h"
#include "coordination/master/master_group.h"
#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/jobtracker/job_finisher.h"
#include "mapreduce/jobtracker/tracker_links.h"

namespace tusk::mr::jobtracker {

// The answer to a request that was under way when its term ended. It may or may not have taken effect.
Status TermEnded();

class Shell {
 public:
  Shell(LoopThread& loop, const Clock& clock, Engine& engine, coordination::MasterGroup& group, LogIndex applied,
        TrackerLinks& links, JobFinisher& finisher, std::string staging);

  // After every call of the engine. Returns the index of the newest fact, to be awaited by a request that must be durable.
  LogIndex Pump();
  // Pump, and wait until what it journaled is applied.
  Task<Status> PumpAndWait();
  // The engine has been given all entries up to `index`.
  void Applied(LogIndex index);
  Task<Status> WaitApplied(LogIndex index);
  // These two wait until the job has changed, or has more map events or another phase, since the call; at most until the deadline.
  Task<bool> WaitForChange(std::string job, TimePoint deadline);
  Task<bool> WaitForMapEvents(std::string job, TimePoint deadline);
  // The NameNode has seen a higher epoch. If a majority still follows this leader, that epoch is from a lost or later copy of the
  // journal, and the group goes on above it, as after a restore.
  Task<void> OutgrowFence(uint64_t now_s);

  // Called with each job that has ended in this term, and the index at which the ends of its last attempts are in the journal.
  using JobEnded = std::function<void(const std::string& job, LogIndex last)>;
  void OnJobEnded(JobEnded ended) { job_ended_ = std::move(ended); }
  void Stop();  // wakes all who wait; they see stopping()
  bool stopping() const { return stopping_; }

  Engine& engine() { return engine_; }
  const Clock& clock() const { return clock_; }

 private:
  struct Waiters {
    std::shared_ptr<Wakeup> wakeup;
    // How many map events the job had when the first of them began to wait.
    size_t events = 0;
  };
  using WaitersByJob = std::map<std::string, Waiters, std::less<>>;

  void Append(Fact fact);
  void Do(const JobWork& work);
  void Wake(const std::string& id);
  Task<bool> WaitAmong(WaitersByJob& all, std::string id, TimePoint deadline);

  LoopThread& loop_;
  const Clock& clock_;
  Engine& engine_;
  coordination::MasterGroup& group_;
  TrackerLinks& links_;
  JobFinisher& finisher_;
  const std::string staging_;
  JobEnded job_ended_;
  // Reducers wait apart from clients, or each report of progress would wake all of them.
  WaitersByJob awaiting_change_, awaiting_events_;
  std::map<LogIndex, Wakeup> awaiting_index_;
  Status append_failure_;
  LogIndex newest_ = 0, applied_ = 0;
  bool stopping_ = false;
};

}  // namespace tusk::mr::jobtracker
