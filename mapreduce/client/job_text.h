// What `tusk job` prints about jobs as the JobTracker knows them: text for people, JSON for programs.
//
// Times are the reader's own time zone. Thread: pure functions, but for the time zone.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/client/job_client.h"
#include "mapreduce/history/job_query.h"

namespace tusk::mr {

std::string TimeText(int64_t wall_ms);  // "2026-03-01 12:00:00"; "-" for 0

std::string JobListText(const std::vector<JobStatus>& jobs);
// `all`: every attempt, else those that run or failed.
std::string JobText(const JobStatus& job, const std::vector<AttemptInfo>& attempts, bool all,
                    const history::JobQuery& query = {});
std::string QueryText(const history::JobQuery& query);

// "alive", "aside" or "dead".
const char* TrackerState(const TrackerStatus& tracker);  // "alive", "aside", "draining", "drained" or "dead"
// Says what a draining TaskTracker waits for.
std::string DrainWaitText(const TrackerStatus& tracker);
std::string TrackersText(const std::vector<TrackerStatus>& trackers);
std::string TrackersJson(const std::vector<TrackerStatus>& trackers);

std::string JobListJson(const std::vector<JobStatus>& jobs);
std::string JobJson(const JobStatus& job, const std::vector<AttemptInfo>& attempts, const history::JobQuery& query = {});

}  // namespace tusk::mr
