// Tells what a query would read, without running it.
//
// Thread: that of the engine.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

struct CountedFiles {
  std::shared_ptr<const tables::Snapshot> snapshot;
  // Indexes in the snapshot's files.
  std::vector<uint32_t> places;
  uint64_t rows = 0;
};

struct PlannedReads {
  // The size of the files that pruning leaves. Below a LIMIT that ends the scan, only the share of the wanted rows counts.
  uint64_t bytes = 0;
  // This is set if the whole query is a count(*) that the log answers.
  std::optional<CountedFiles> counted{};
};

// Returns nothing if the query cannot be planned; running it reports why. The previous query must have been closed.
std::optional<PlannedReads> PlanReads(Engine& engine, const std::string& query, std::span<const Parameter> parameters);

// Adds the optimizer's last step, which applies log_counts.h and serves PlanReads.
void AddLogOptimizer(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
