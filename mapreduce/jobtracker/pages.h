// The JobTracker's figures: /status.json with jobs and trackers, what the front page lists, and gauges for /metrics.
//
// Thread: jobtracker loop.
#pragma once

#include <string>

#include "common/observe/metrics.h"
#include "mapreduce/client/job_access.h"
#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/jobtracker/web/job_list_page.h"

namespace tusk::mr::jobtracker {

std::string StatusJson(const Engine& engine, uint64_t epoch, int64_t wall_ms, const Viewer& viewer);
JobListing ListJobs(const Engine& engine, int64_t wall_ms, const JobSearch& search, const Viewer& viewer);

class Figures {
 public:
  explicit Figures(observe::Metrics& metrics);
  void Set(const Engine& engine, uint64_t epoch);
  void Ended(const Job& job);

 private:
  observe::Gauge& jobs_running_;
  observe::Gauge& streams_running_;
  observe::Gauge& tasks_left_;
  observe::Gauge& jobs_remembered_;
  observe::Gauge& attempts_running_;
  observe::Counter& attempts_failed_;
  observe::Gauge& trackers_alive_;
  observe::Gauge& trackers_dead_;
  observe::Gauge& map_slots_;
  observe::Gauge& reduce_slots_;
  observe::Gauge& epoch_;
  observe::Counter &succeeded_, &failed_, &killed_;
  observe::Histogram& job_seconds_;
  uint64_t counted_epoch_ = 0;
  double counted_failures_ = 0;
};

}  // namespace tusk::mr::jobtracker
