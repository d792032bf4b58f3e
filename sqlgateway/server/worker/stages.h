// Queries as stages of MapReduce jobs: what a session needs to hand one over.
//
// Thread: that of the session.
#pragma once

#include <memory>
#include <string>

#include "common/config/config.h"
#include "mapreduce/client/job_client.h"
#include "sqlgateway/execution/jobs/batch.h"
#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

class Stages {
 public:
  Stages(const config::Config& config, Control& control) : config_(config), control_(control) {}

  // `files`: as in jobs::BatchOptions. kUnimplemented: no job has run, as the query cannot be cut, or means something else outside of the session.
  Result<std::unique_ptr<engine::Rows>> Run(Work& work, const std::string& sql, const std::string& files);
  Result<jobs::BatchPlan> Plan(Work& work, const std::string& sql);
  // Runs fragments that the caller has written, and leaves the statement's progress to the caller.
  Result<std::unique_ptr<engine::Rows>> RunPlan(Work& work, jobs::BatchPlan plan);
  // Returns how many tasks suit a scan of so many bytes. It fails if no job can run.
  Result<uint32_t> CountScanTasks(Work& work, uint64_t bytes);

  Control& control() { return control_; }
  uint64_t max_interactive_bytes() const;  // of tables, in a query that the session's engine takes

 private:
  Status Connect(const Work& work);
  Result<jobs::BatchOptions> OptionsOf(const Work& work);

  const config::Config& config_;
  Control& control_;
  std::unique_ptr<mr::JobClient> client_;
  std::shared_ptr<jobs::Database> planner_;
  std::string user_;  // whose these are
};

}  // namespace tusk::sql::worker
