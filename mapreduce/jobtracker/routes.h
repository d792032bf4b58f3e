// Which object answers each of the JobTracker's methods. A member that does not lead refuses all but those of TrackerService with
// kNotLeader.
//
// Thread: before the server's Start. The arguments outlive the server's Stop.
#pragma once

#include "common/observe/metrics.h"
#include "common/rpc/server.h"
#include "mapreduce/jobtracker/tracker_service.h"

namespace tusk::mr::jobtracker {

void AddJobTrackerMethods(rpc::Server& server, observe::Metrics& metrics, JobMaster& master, TrackerService& trackers);

}  // namespace tusk::mr::jobtracker
