// Chooses the attempts that are killed for a job that has waited too long for its queue's minimum, or for half a fair share.
//
// An attempt is killed only if a task of the job then fits on its tracker, and the youngest go first. Its queue, user or job must
// hold more for its weight than the job's will afterwards, so the victim has no reason to preempt in return. A queue keeps its
// own minimum, and a stream gives way only to other queues. Tasks of different sizes can still take turns for ever, so one that
// was killed repeatedly is spared for a time that doubles, except for a minimum or a stream.
//
// The planner counts its choices in the share tree, so the caller must set the claims of all jobs that took part again.
// Thread: jobtracker loop; time comes in as an argument.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <vector>

#include "mapreduce/jobtracker/scheduler.h"
#include "mapreduce/jobtracker/share_tree.h"
#include "mapreduce/jobtracker/tracker_load.h"

namespace tusk::mr::jobtracker {

// Returns for how many of the job's waiting tasks others may be preempted now. A stream has a patience of its own.
uint32_t CountOverdueTasks(const ShareNode& job, Lane lane, TimePoint now);

// Returns for how long after its start an attempt is spared, if so many attempts of its task were killed before.
Duration TimeToSpare(size_t kills, bool is_stream);

struct PreemptionRequest {
  ShareNode* job = nullptr;
  Lane lane = Lane::kMaps;
  WaitingJob tasks;
  // A stream gets room for all of them or for none.
  uint32_t count = 0;
  // The stream has run before, and takes its slots back from any batch job of its queue.
  bool resumes = false;
};

// The room for some tasks on one tracker, once the victims have ended.
struct PlannedRoom {
  std::string tracker;
  uint32_t tasks = 0;
  std::vector<AttemptId> victims;
};

class PreemptionPlanner {
 public:
  struct Attempt {
    AttemptId id;
    AttemptLoad load;
    int64_t started_ms = 0;
    // It is null if the attempt must not be killed.
    ShareNode* job = nullptr;
    Lane lane = Lane::kMaps;
    bool is_spared = false;
  };

  PreemptionPlanner(ShareTree& shares, TimePoint now) : shares_(shares), now_(now) {}
  // All trackers are added before the first plan.
  void AddTracker(const TrackerInfo& tracker, std::vector<Attempt> attempts);
  // Each tracker takes part in one plan at most.
  std::vector<PlannedRoom> Plan(const PreemptionRequest& request);

 private:
  struct Machine;
  struct Candidate {
    Attempt attempt;
    Machine* machine = nullptr;
    bool is_killed = false;
  };
  struct Machine {
    const TrackerInfo* tracker = nullptr;
    TrackerLoad load;
    // These two belong to the current plan.
    std::vector<Candidate*> considered{};
    uint32_t tasks = 0;
    bool is_taken = false;
  };

  bool MayKill(const PreemptionRequest& request, const Candidate& victim) const;
  void SetKilled(Candidate& victim, bool is_killed);
  bool MakeRoomForTask(const PreemptionRequest& request, Machine& machine);
  uint32_t PlaceTasks(const PreemptionRequest& request);
  bool MakeRoomInQueue(const PreemptionRequest& request);
  std::vector<PlannedRoom> Finish(const PreemptionRequest& request, bool is_kept);

  ShareTree& shares_;
  const TimePoint now_;
  std::deque<Machine> machines_;
  std::vector<Candidate> candidates_;
  bool is_sorted_ = false;
};

}  // namespace tusk::mr::jobtracker
