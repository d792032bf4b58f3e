// The routes of a JobTracker's HTTP port. A standby serves its own status and metrics, and redirects the job pages to the leader.
//
// Thread: before the server's Start. The handlers run on the server's threads, and ask the loop. The arguments outlive its Stop.
#pragma once

#include "common/http/http_server.h"
#include "common/metadata/space_watch.h"
#include "mapreduce/jobtracker/job_master.h"

namespace tusk::mr::jobtracker {

void AddJobTrackerPages(http::HttpServer& server, const std::string& host, observe::Metrics& metrics, JobMaster& master,
                        const metadata::SpaceWatch& space);

}  // namespace tusk::mr::jobtracker
