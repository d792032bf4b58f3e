// The JobTracker's decisions: what happens when a tracker registers, an attempt ends, a fact becomes durable, time passes.
//
// A state machine without clock, disk or socket: requests and time come in; facts to be journaled, commands to trackers and work
// on the DFS go out and are taken by the shell (shell.h). Applied() is called with each fact once it is committed. Nothing is done
// because of a fact before that. An engine lasts for one term of a leader; the job table outlives it.
//
// Invariants: an unfinished task of a running job waits in PendingTasks or has a running attempt (or its ending is on the way
//             through the journal); a launch command is only given for a running attempt.
// Recovery:   Begin is called when the table has all entries of earlier terms. Their jobs are given no slots until every tracker
//             that was alive has registered again (or dead_after has passed), so that nothing still running is started twice.
// Thread:     jobtracker loop.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/jobtracker/datanode_state.h"
#include "mapreduce/jobtracker/fair_share.h"
#include "mapreduce/jobtracker/job_run.h"
#include "mapreduce/jobtracker/pending_tasks.h"
#include "mapreduce/jobtracker/preemption_plan.h"
#include "mapreduce/jobtracker/running_attempts.h"
#include "mapreduce/jobtracker/scheduler.h"
#include "mapreduce/jobtracker/state/job_table.h"
#include "mapreduce/jobtracker/tracker_load.h"
#include "mapreduce/jobtracker/tracker_table.h"

namespace tusk::mr::jobtracker {

struct Command {
  enum class Kind : uint8_t { kLaunch, kKill } kind = Kind::kLaunch;
  std::string tracker;
  AttemptId attempt;
  std::string reason;  // of a kill
};

// Work on a job that needs the DFS or answers of trackers; done by JobFinisher, idempotent, begun again after a restart.
struct JobWork {
  enum class Kind : uint8_t { kPublish, kCleanUp } kind = Kind::kPublish;
  std::string job;
  std::vector<std::string> trackers;  // kCleanUp: told to forget the job before anything is deleted
  bool is_inherited = false;          // an earlier leader has begun it
};

struct AttemptUpdate {
  enum class State : uint8_t { kRunning, kCommitPending, kSucceeded, kFailed, kKilled } state = State::kRunning;
  AttemptId attempt;
  float progress = 0;
  std::string message;
  TaskOutput output;
  Counters counters;
};

// What TaskTrackers of the releases do not say when they register.
struct RegistrationDetails {
  // The age of each running attempt.
  std::vector<int64_t> running_ms{};
  // All jobs of which the tracker has something.
  std::vector<std::string> jobs{};
};

// What keeps a TaskTracker from being drained.
struct DrainProgress {
  bool is_drained = false;
  uint32_t running = 0;
  // The streams and views that have a task there, and the jobs that need map output which is there.
  std::vector<std::string> streams{}, jobs{};
};

// What a TaskTracker says about its disks with each heartbeat.
struct DiskReport {
  // It names the disks that have failed or are full, and is empty if there is none.
  std::string problem{};
  bool has_no_disk = false;
  // Finished maps whose output was on a disk that has failed.
  std::vector<AttemptId> lost_maps{};
};

enum class CommitAnswer : uint8_t { kGranted, kRefused, kAskJournal, kNotYetKnown };

class Engine {  // a function for each event
 public:
  struct Options {
    uint64_t epoch = 0;
    Duration heartbeat{};
    Duration dead_after{};
    int64_t history_ms = 0;
    std::string staging;  // DFS folder
    bool speculation = true;
    Duration locality_wait{};  // how long a job leaves slots free for closer ones, at each of two steps: its host, its rack
    std::vector<Queue> queues = {Queue{std::string(kDefaultQueue)}};
    int64_t drain_timeout_ms = 3'600'000;
  };
  Engine(Options options, JobTable& table);

  // The journal.
  void Begin(TimePoint now);
  void Applied(LogIndex index, Term term, Entry entry);

  // Requests.
  std::string NewJobId();
  Status CheckQueue(std::string_view name) const;  // kInvalidArgument names those that there are
  Status CheckNeeds(const JobSpec& spec) const;    // kInvalidArgument: no TaskTracker that lives could ever run its tasks
  void Propose(Fact fact) { facts_.push_back(std::move(fact)); }  // one that needs no decision: Submitted
  // Empty: none. Else the id of an unfinished job that writes to the same directory.
  std::string JobWritingTo(std::string_view output) const;
  Status Kill(std::string_view job, std::string reason);
  Status KillAttempt(const AttemptId& id, std::string reason);  // its task runs again
  Status SetPriority(std::string_view job, std::string priority);
  // Without a text, mapreduce.queues applies again. A queue that has unfinished jobs cannot be removed.
  Status DefineQueues(std::optional<std::string> text);
  // Without a deadline, a drain keeps the one that it has, and a new one gets Options::drain_timeout.
  Status OrderDrain(const std::string& tracker, std::optional<int64_t> deadline_ms, int64_t wall_ms);
  Status EndDrain(const std::string& tracker);
  // Drains the trackers whose DataNode is out of service, and ends such a drain when it is back.
  void FollowDataNodes(std::span<const DataNodeState> nodes, int64_t wall_ms);
  // The jobs whose local files the tracker may delete.
  std::vector<std::string> Register(TrackerInfo info, const std::vector<AttemptId>& running,
                                    const std::vector<AttemptId>& finished_maps, TimePoint now, int64_t wall_ms,
                                    const RegistrationDetails& details = {});
  // False: the tracker must register.
  bool Heartbeat(std::string_view tracker, uint64_t instance, const std::vector<AttemptUpdate>& updates, TimePoint now);
  // It follows a heartbeat that was accepted.
  void NoteDisks(std::string_view tracker, const DiskReport& report);
  CommitAnswer CanCommit(const AttemptId& attempt);  // kAskJournal: a CommitGranted was proposed; ask again once it is applied
  bool IsGranted(const AttemptId& attempt) const;
  void FetchFailed(const AttemptId& reducer, const AttemptId& map, const std::string& message);

  // Events.
  void LaunchFailed(std::string_view tracker, const std::vector<AttemptId>& attempts, const Status& why);
  // A tracker that has not registered in this term refuses connections, so it is not worth the whole wait.
  void Unreachable(std::string_view tracker, TimePoint now);
  void Published(const std::string& job, const Status& status);
  void Tick(TimePoint now, int64_t wall_ms);
  void AssignSlots(TimePoint now, int64_t wall_ms);

  // The engine of a standby is never begun. It only knows which trackers are there, from these three.
  void NoteTracker(TrackerInfo info, TimePoint now) { trackers_.Register(std::move(info), now); }
  bool HearTracker(std::string_view name, uint64_t instance, TimePoint now) { return trackers_.Heard(name, instance, now); }
  void ExpireTrackers(TimePoint now) { trackers_.TakeDead(now); }

  // What the shell must do.
  std::vector<Fact> TakeFacts() { return std::exchange(facts_, {}); }
  std::vector<Command> TakeCommands() { return std::exchange(commands_, {}); }
  std::vector<JobWork> TakeWork() { return std::exchange(work_, {}); }
  std::set<std::string> TakeChanged() { return std::exchange(changed_, {}); }

  // Queries.
  const JobTable& table() const { return table_; }
  const TrackerTable& trackers() const { return trackers_; }
  const RunningAttempts& running() const { return running_; }
  uint64_t epoch() const { return options_.epoch; }
  // Grows with each change of the job; differs from every version of an earlier term. 0: unknown job.
  uint64_t VersionOf(std::string_view job) const;
  double ProgressOf(const Job& job, TaskKind kind) const;
  bool waiting_for_trackers() const { return !awaited_.empty(); }
  const std::vector<Queue>& queues() const { return queues_; }
  const ShareTree& shares() const { return shares_; }
  DrainProgress ProgressOfDrain(const std::string& tracker, int64_t wall_ms) const;
  // Says what the job needs and who holds it, if it has tasks that could run and none of that kind runs. Otherwise it is empty.
  std::string WhyWaiting(const Job& job) const;
  // For tests, after Begin and when all proposed facts are applied. It looks at every task.
  Status CheckInvariants() const;

 private:
  // Room that only one job may take, as soon as the victims have ended. Its trackers offer no slots meanwhile.
  struct Earmark {
    std::string job;
    TaskKind kind = TaskKind::kMap;
    uint32_t tasks = 0;
    std::vector<std::string> trackers{};
    std::vector<AttemptId> victims{};
    std::string reason{};
    TimePoint until{}, next_order{};
  };

  JobRun& RunOf(const Job& job);
  void Touch(std::string_view job);
  void Inherit(const Job& job);
  void QueueSlice(const Job& job);
  void Wait(const Job& job, const TaskId& task);  // puts an unfinished task among the pending ones unless it runs
  // The stage after this map's: its maps wait for slots once all of its input is there, and are held back when some of it is
  // lost.
  void BeginStageAfter(const Job& job, const TaskId& map);
  void HoldStageAfter(const Job& job, const TaskId& map);
  void HoldStage(const Job& job, size_t stage, const std::string& reason);
  void RepeatReadersAfterChange(const Job& job, const TaskId& map);
  void Retire(const Job& job);
  void React(const Job& job, const Entry& entry);
  void Update(std::string_view tracker, const AttemptUpdate& update);
  // Returns why an attempt that runs is of no use, or an empty text.
  std::string WhySuperseded(const Job& job, const AttemptId& id) const;
  void Succeeded(const Job& job, const RunningAttempt& running, const AttemptUpdate& update);
  void LoseTracker(const std::string& name, const std::string& why, const std::set<AttemptId>& still_running,
                   const std::set<AttemptId>& still_finished);

  void AddRunning(const AttemptId& id, RunningAttempt attempt);
  void RemoveRunning(const AttemptId& id);
  void NoteSuccess(const Job& job, const TaskSucceeded& fact, int64_t time_ms);

  // What trackers offer, and what jobs claim (engine_slots.cc).
  std::set<std::string> Unwanted(const JobRun& run) const;
  // How many reducers the job could run now, in its own slots and in free ones. It stops counting when they are many.
  uint32_t CountReduceSlotsFor(const Job& job);
  bool TakesTasks(const Tracker& tracker) const;
  // Brings `slots_` up to date for the trackers that have changed.
  void RefreshSlots(int64_t wall_ms);
  // The same, without looking again at which trackers are set aside.
  void RefreshStaleSlots();
  TrackerSlots FreeSlots(const Tracker& tracker) const;
  AttemptLoad LoadOf(const AttemptId& id, const Tracker& tracker) const;
  void LoadQueues();
  void MarkClaimsStale(JobRun& run);
  void MarkAllClaimsStale();
  void RefreshStaleClaims(TimePoint now);
  void RefreshClaims(JobRun& run, TimePoint now);
  Claim ClaimOf(const JobRun& run, Lane lane) const;
  void LeaveShares(JobRun& run);
  void RefreshShares(TimePoint now, int64_t wall_ms);

  // Who gets a slot (engine_round.cc).
  WaitingJob Waiting(const JobRun& run, TaskKind kind) const;
  Locality FarthestFor(const JobRun& run, TimePoint now) const;
  WaitingJob WaitingAt(const JobRun& run, TaskKind kind, TimePoint now) const;
  void CountStarted(JobRun& run, Lane lane, uint32_t tasks);
  void StartStream(JobRun& run, Round& round);
  void ServeEarmark(const Earmark& earmark, Round& round);
  ShareNode* NextTurn(Lane lane);
  // Returns false if the job passes over a free slot that is too far from its input.
  bool ServeTurn(JobRun& run, Lane lane, Round& round, TimePoint now);
  // Returns the jobs that wait for a closer slot.
  std::vector<JobRun*> ServeRunnableTasks(Round& round, TimePoint now);
  void ServeEarlyReduces(std::span<JobRun* const> waiting_for_locality, Round& round, TimePoint now);
  void Launch(const Assignment& assignment, int64_t wall_ms);
  void Speculate(JobRun& run, TaskKind kind, int64_t wall_ms);
  void Speculate(int64_t wall_ms);

  // Who has to give a slot back (engine_preemption.cc).
  bool WaitsForMaps(const JobRun& run, const AttemptId& id) const;
  void PreemptForRunnableTasks(const Shortages& shortages, TimePoint now);
  void FreeRoom(const Tracker& tracker, ReducerRoom shortage, TimePoint now);
  void PreemptAboveQueueMaximum(TimePoint now);
  void PreemptWaitingReducer(const AttemptId& id, TimePoint now);
  std::vector<PreemptionRequest> FindOverdueJobs(TimePoint now) const;
  void DescribeTrackers(PreemptionPlanner& planner, int64_t wall_ms) const;
  void PreemptForShares(TimePoint now, int64_t wall_ms);
  void Preempt(const PreemptionRequest& request, std::vector<PlannedRoom> rooms, TimePoint now);
  void EndJobThatFillsAllDisks(TimePoint now);
  void ReleaseStream(const JobRun& run);
  void AddEarmark(Earmark earmark, std::string reason, TimePoint now);
  void KillVictims(Earmark& earmark, TimePoint now);
  std::vector<Earmark> TakeReadyEarmarks(TimePoint now);

  // engine_drain.cc
  void NoteDrainChanged(const std::string& tracker);
  void EnforceDrains(int64_t wall_ms);
  void MoveOffDrainingTrackers(Round& round, TimePoint now);

  // engine_waits.cc
  std::string WhyNoTrackerServes() const;
  std::string WhyStreamWaits(const JobRun& run) const;
  std::string WhyTasksWait(const JobRun& run, TaskKind kind) const;
  // Names the jobs that hold most. With `queue`, only those of that queue count.
  std::string DescribeHolders(const JobRun& waiting, TaskKind kind, const ShareNode* queue) const;

  // engine_invariants.cc
  Status CheckTaskInvariants(const Job& job, TaskKind kind) const;

  const Options options_;
  JobTable& table_;
  TrackerTable trackers_;
  RunningAttempts running_;
  ByName<JobRun> runs_;
  std::vector<Queue> queues_;
  ShareTree shares_;
  // The jobs that have a place in `shares_` by age, the streams among them, and the jobs whose claims there are out of date.
  std::map<uint64_t, JobRun*> sharing_, streams_;
  std::vector<JobRun*> stale_claims_;
  // The slots of each kind and the memory of the trackers that take tasks, as of the last RefreshShares.
  std::array<double, 2> total_slots_{};
  double total_memory_ = 0;
  TimePoint next_share_refresh_{};
  std::vector<Earmark> earmarks_;
  std::multiset<std::string> earmarked_;
  // The attempts on draining trackers that never end by themselves, as of the last tick.
  std::vector<AttemptId> to_move_;
  // The trackers that were alive in the term before and have not registered, and until when each is waited for.
  std::map<std::string, TimePoint, std::less<>> awaited_;
  // The trackers that have died, and whose attempts and map output have not been given up yet.
  std::set<std::string> newly_dead_;
  SlotTable slots_;
  std::set<std::string> stale_slots_;  // trackers whose entry in slots_ is out of date
  std::set<std::string, std::less<>> aside_;
  bool aside_is_stale_ = true;
  // Heartbeats that change nothing cause no scheduling round before this time.
  TimePoint next_round_{};
  uint64_t next_job_ = 1;
  // Since when every scheduling round has had runnable tasks that need the room of waiting reducers.
  std::optional<TimePoint> shortage_since_;

  std::vector<Fact> facts_;
  std::vector<Command> commands_;
  std::vector<JobWork> work_;
  std::set<std::string> changed_;
};

}  // namespace tusk::mr::jobtracker
