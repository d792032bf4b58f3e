// Serves /logs/ATTEMPT/stdout, /logs/ATTEMPT/stderr and /logs/JOB/host to the job's owner and to administrators.
//
// The answer is the end of the log, or with ?from=BYTES what follows that offset. If the offset has been dropped, the status is
// 410 and the body begins with the offset at which the log starts now.
// Thread: any; blocks.
#pragma once

#include <span>

#include "common/http/http_server.h"
#include "mapreduce/client/job_access.h"
#include "mapreduce/tasktracker/task_logs.h"

namespace tusk::mr::tasktracker {

http::Response ServeTaskLog(std::span<const TaskLogs* const> disks, JobAccess& access, const http::Request& request);

}  // namespace tusk::mr::tasktracker
