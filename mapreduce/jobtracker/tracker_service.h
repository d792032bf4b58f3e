// The methods that TaskTrackers call on every JobTracker. The leader passes them to its engine. A standby only notes which trackers
// are there, so that it can reach them when it takes over.
//
// Thread: jobtracker loop. Owner: JobTracker.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/jobtracker/job_master.h"

namespace tusk::mr::jobtracker {

class TrackerService {
 public:
  explicit TrackerService(JobMaster& master) : master_(master) {}

  // The addresses of the group's members, which trackers learn from the replies.
  void SetMasters(std::vector<std::string> masters) { masters_ = std::move(masters); }

  Task<Status> Register(wire::TrackerRegisterRequest::Reader request, wire::TrackerRegisterReply::Builder reply);
  Task<Status> Heartbeat(wire::TrackerHeartbeatRequest::Reader request, wire::TrackerHeartbeatReply::Builder reply);

 private:
  // Returns the leadership, or null if this member does not lead, or has just learned from the tracker that it must not.
  std::shared_ptr<Leadership> LeadershipFor(uint64_t tracker_epoch);

  JobMaster& master_;
  std::vector<std::string> masters_;
};

}  // namespace tusk::mr::jobtracker
