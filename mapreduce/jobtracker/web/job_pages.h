// The job pages of the JobTracker's HTTP port: / lists jobs, /jobs/ID shows one, /jobs/ID.json is its record for programs.
//
// Thread: AddJobPages before the server's Start; the functions are called on its worker threads and may block.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "common/http/http_server.h"
#include "mapreduce/jobtracker/web/job_list_page.h"

namespace tusk::mr::jobtracker {

struct JobPagesSource {
  // On a standby, returns the answer that leads to the leader's page. It may be null.
  std::function<std::optional<http::Response>(const http::Request&)> redirect;
  std::function<JobListing(const JobSearch& search, const std::string& caller)> listing;
  // Also of jobs that only the history knows. kNotFound, kInvalidArgument; kPermissionDenied if `caller` may not see it.
  std::function<Result<history::JobRecord>(const std::string& id, const std::string& caller)> record;
  std::function<int64_t()> now_ms;
  // Of a job that is a stream and runs: stream_section.h; else empty.
  std::function<std::string(const history::JobRecord& record)> stream;
};
void AddJobPages(http::HttpServer& server, JobPagesSource source);

}  // namespace tusk::mr::jobtracker
