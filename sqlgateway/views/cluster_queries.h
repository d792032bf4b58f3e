// Runs the large queries of a view's steps as jobs, which divide the rows among their tasks by key.
//
// Errors: SQL errors, and those of jobs. Thread: that of the context.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/config/config.h"
#include "mapreduce/client/job_client.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::views {

// Jobs belong to the user of `files`.
Result<std::unique_ptr<mr::JobClient>> JobClientOf(config::Config config, std::shared_ptr<dfs::FileSystem> files);

struct ClusterQueries {
  config::Config config;
  // The local directory of Tusk's programs.
  std::string programs{};
  std::function<bool()> is_stopped{};

  // It is empty for a query that reads too few bytes. A query that no job can run stays in the context's engine.
  warehouse::WriteRunner RunnerFor(warehouse::Context& context, const std::string& time_zone, uint64_t bytes) const;
};

}  // namespace tusk::sql::views
