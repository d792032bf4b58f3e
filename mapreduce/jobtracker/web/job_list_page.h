// The JobTracker's front page: its jobs, newest first, and its TaskTrackers.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/status.h"
#include "mapreduce/history/record.h"
#include "mapreduce/jobtracker/tracker_table.h"
#include "mapreduce/jobtracker/web/job_search.h"

namespace tusk::mr::jobtracker {

struct ListedJob {
  history::JobSummary job;
  double map_progress = 0, reduce_progress = 0;  // 0 ... 1
  uint32_t running_attempts = 0;
  bool viewer_may_kill = false;
};
struct ListedTracker {
  Tracker tracker;
  uint32_t running_maps = 0, running_reduces = 0;
  bool set_aside = false;  // alive, and given nothing
  std::string drain = {};  // "draining", "drained", or empty
};
struct JobListing {
  Status ready;
  bool waiting_for_trackers = false;  // after a restart
  std::vector<ListedJob> jobs;        // newest first
  size_t more_jobs = 0;               // on later pages
  std::vector<ListedTracker> trackers;
  int64_t now_ms = 0;
  // With standbys: who is active, since when and why, and what is wrong with the group.
  std::string leadership = {};
  std::vector<std::string> group_problems = {};
  JobSearch search = {};
};

std::string JobListPage(const JobListing& listing);

}  // namespace tusk::mr::jobtracker
