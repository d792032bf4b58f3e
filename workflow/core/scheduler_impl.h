// What the parts of the Scheduler share: scheduler.cc and replace.cc have requests and events, and advance.cc what follows from them.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "workflow/core/periods.h"
#include "workflow/core/records.h"
#include "workflow/core/scheduler.h"

namespace tusk::flow {

// A flow's source as its front end has read it.
struct ReadRevision {
  FlowPtr flow{};  // It is null if there is an error.
  Status error{};
  std::vector<size_t> sorted{};
  std::string umask{};
};

// Indexes of one flow's record. None of this is stored.
struct LiveFlow {
  struct Watch {
    uint64_t id = 0;  // It is 0 until the order is given.
    std::optional<std::vector<std::string>> missing{};
  };

  std::string name{};
  FlowRecord* record = nullptr;
  std::map<uint64_t, ReadRevision> revisions{};
  std::map<int64_t, ReadRevision> stand_ins{};  // For the running runs whose source can no longer be read, by their times.
  std::optional<int64_t> next_time_s{};         // Of the schedule.
  std::optional<int64_t> wake_ms{};
  std::optional<int64_t> finished_ms{};  // When a temporary flow's last run ended.
  bool repeats_orders = false;
  mutable std::optional<Cadence> cadence{};  // Of the current source, from its first use on.

  // Each run is in one of these, by its time. Backfills have a queue of their own, so that they do not delay other runs.
  std::map<int64_t, Watch> waiting{};
  std::set<int64_t> queued{}, queued_backfills{}, running{};
  std::set<std::pair<int64_t, int64_t>> ended{};  // By the time of the end first.

  const FlowPtr& flow() const { return revisions.at(record->revision).flow; }
  const ReadRevision& RevisionOf(const Run& run) const {
    return stand_ins.contains(run.time_s) ? stand_ins.at(run.time_s) : revisions.at(run.revision);
  }
  TimeSpan PeriodOf(int64_t time_s) const {
    if (!cadence) cadence.emplace(*flow());
    return cadence->PeriodAt(ToLocal(time_s, *flow()->options.zone));
  }
  // Returns how much of a time's period has run under earlier schedules.
  Overlap EarlierOverlap(int64_t time_s) const {
    return record->earlier.periods.empty() ? Overlap::kNone : OverlapOf(record->earlier.periods, PeriodOf(time_s));
  }
  size_t open_runs() const { return record->runs.size() - ended.size(); }
};

struct Scheduler::Impl {
  State state;
  FlowReader reader;
  std::map<std::string, LiveFlow, std::less<>> flows{};
  std::set<std::pair<int64_t, std::string>> wakes{}, finished_temporaries{};
  std::map<std::string, FlowChanges, std::less<>> changes{};
  uint64_t written_id = 0;
  std::vector<Order> orders{};

  // scheduler.cc
  ReadRevision Read(const FlowSource& source) const;
  void Recover(const std::string& name, FlowRecord& record);
  Result<LiveFlow*> FindLive(std::string_view name);
  Result<LiveFlow*> FindReadable(std::string_view name, const Properties& properties);
  // These return null for an event that is out of date.
  Run* FindWatched(const RunKey& key, uint64_t id, LiveFlow** live);
  Run* FindAttempt(const RunKey& key, uint64_t id, LiveFlow** live, size_t* step);
  void Restart(LiveFlow& live, Run& run, std::vector<StepRun> steps, const Properties& properties, int64_t now_ms);
  void Drop(LiveFlow& live);

  // replace.cc
  void SetSource(LiveFlow& live, FlowSource source, ReadRevision read);
  void Replace(LiveFlow& live, FlowSource source, ReadRevision read, int64_t now_ms);

  // advance.cc
  uint64_t NewId(int64_t now_ms);
  void Wake(LiveFlow& live, std::optional<int64_t> at_ms);
  // Notes a change, after which the flow must be advanced.
  FlowChanges& Change(LiveFlow& live);
  void Index(LiveFlow& live, const Run& run);
  void SetState(LiveFlow& live, Run& run, RunState to);
  void EndRun(LiveFlow& live, Run& run, RunState to, std::string message, int64_t now_ms);
  Run& MakeRun(LiveFlow& live, int64_t time_s, RunCause cause, Properties properties, int64_t now_ms);
  void FindNextTime(LiveFlow& live);
  void AdvanceFlow(LiveFlow& live, int64_t now_ms, size_t* budget);
  void MakeDueRuns(LiveFlow& live, int64_t now_ms, size_t* budget);
  std::optional<int64_t> ExpireRuns(LiveFlow& live, int64_t now_ms);
  void WatchRuns(LiveFlow& live, int64_t now_ms);
  Run* StartNextRun(LiveFlow& live, int64_t now_ms);
  std::optional<int64_t> AdvanceRun(LiveFlow& live, Run& run, int64_t now_ms);
  void Forget(LiveFlow& live);
};

}  // namespace tusk::flow
