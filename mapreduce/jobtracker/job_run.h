// What the leader knows of a job besides the journal.
//
// Thread:   jobtracker loop.
// Recovery: a new leader derives it from the job table and the TaskTrackers, and all waits begin again.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "common/base/clock.h"
#include "mapreduce/jobtracker/pending_tasks.h"
#include "mapreduce/jobtracker/share_tree.h"
#include "mapreduce/jobtracker/state/job.h"

namespace tusk::mr::jobtracker {

struct FetchReports {
  std::set<AttemptId> reducers;
  uint32_t count = 0;
};

struct JobRun {
  void NoteFinished(TaskKind kind, int64_t started_ms, int64_t finished_ms);
  int64_t AgeOf(TaskKind kind, int64_t started_ms, int64_t now_ms) const;
  // Whether tasks are over about as fast as messages travel.
  bool HasShortTasks(TaskKind kind) const { return has_short_tasks[static_cast<size_t>(kind)]; }
  // The slots that a running task holds.
  uint32_t SlotsOfTask() const;
  bool LacksReduceInput() const { return !job->IsStageDone(job->stage_maps.size() - 1); }
  // Of a stream: whether it has had all its tasks before.
  bool HasRun() const { return job->failed_attempts + job->killed_attempts > 0; }
  Lane LaneOf(TaskKind kind) const;
  // Whether enough maps are done for reducers to start.
  bool MayStartReduces() const;

  const Job* job = nullptr;
  uint64_t version = 1;
  // Its place in the share tree, while it runs.
  ShareNode* share = nullptr;
  bool has_stale_claims = false;
  std::array<bool, 2> has_short_tasks{};
  PendingTasks pending;
  // How many maps and reduces were looked at for `pending`. A large job is queued in slices, so that the loop stays responsive,
  // and only as far ahead as the scheduler needs to find tasks near their input.
  std::array<uint32_t, 2> queued{};
  // For each tracker, the tasks whose map output or commit grant it has had. Their state says whether it still has.
  std::unordered_map<std::string, std::vector<std::pair<TaskKind, uint32_t>>> holdings;
  // Of the tasks that may have attempts which the journal does not mention, by TaskKey.
  std::unordered_map<uint64_t, uint32_t> next_attempt;
  std::unordered_set<std::string> trackers;  // that have, or had, something of it
  std::map<std::string, uint32_t> failures;  // by tracker
  std::set<std::string> unwanted;            // trackers that it avoids, as of the last RefreshSlots
  std::map<AttemptId, FetchReports> fetch_reports;
  // For each stage, OutputChange::events of the last change that the engine has acted on.
  std::map<size_t, uint32_t> handled_changes;
  // How long the latest finished tasks took, maps and reduces. A reduce can end only after the last map: before it, it waits.
  std::array<std::vector<int64_t>, 2> durations_ms;
  int64_t last_map_ms = 0;
  // Since when it has been waiting for a slot near its input.
  std::optional<TimePoint> locality_since;
  // For maps and for reduces: since when tasks have been waiting while none of them runs.
  std::array<std::optional<TimePoint>, 2> stalled_since;
  // Of a stream: since when it has lacked a task.
  std::optional<TimePoint> incomplete_since;
  // After a preemption, none of its reducers starts early before this time.
  std::optional<TimePoint> early_reduces_from;
  // When preemption last found nothing for it.
  TimePoint preemption_failed{};
};

}  // namespace tusk::mr::jobtracker
