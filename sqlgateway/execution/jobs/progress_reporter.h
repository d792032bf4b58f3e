// Reports the progress of a task's engine to the TaskTracker, and interrupts the engine when the attempt is cancelled. A task
// that reports nothing for mapreduce.task_timeout counts as hung.
//
// Thread: its own; the connection must live as long.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include <duckdb.hpp>
#include "mapreduce/api/job.h"

namespace tusk::sql::jobs {

class ProgressReporter {
 public:
  ProgressReporter(duckdb::Connection& connection, mr::TaskProgress& progress);
  ~ProgressReporter();
  ProgressReporter(const ProgressReporter&) = delete;
  // What runs from now on is `share` of the task's work, behind `before`.
  void SetShare(double before, double share);

 private:
  void Run();

  duckdb::Connection& connection_;
  mr::TaskProgress& progress_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool over_ = false;
  double before_ = 0, share_ = 0;
  std::thread thread_;
};

}  // namespace tusk::sql::jobs
