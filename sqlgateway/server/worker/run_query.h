// A query runs in the way that suits it: through the engine of this worker, or as stages of a MapReduce job.
//
// The setting tusk.mode says which one. "auto" gives the cluster what reads more than sql.interactive_bytes, and what the engine had no room for.
// Errors: as in work.h. Thread: that of the session.
#pragma once

#include <memory>
#include <string>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

enum class ExecutionMode { kEngine, kStages };

// Returns the mode that suits the whole tables of the statement. The engine must have met their names.
ExecutionMode ChooseExecutionMode(const Work& work);
// Returns the mode that is tried first for the query, for which only the files that it reads count. If the tables are large, the
// engine plans the query for this, so its previous one must have been closed.
ExecutionMode ChooseExecutionMode(const Work& work, const std::string& sql);

// Whether the error says that the worker has no room for the query, and the session lets the cluster take over.
bool MayRetryAsStages(const Work& work, const Status& failed);

struct Running {
  std::unique_ptr<engine::Rows> rows;  // the first ones are there
  ExecutionMode execution_mode = ExecutionMode::kEngine;
};
// `files`: the rows go into files, as in jobs::CopyText, and come back as what DuckDB tells of these. The engine must have met the names then.
Result<Running> RunQuery(Work& work, const std::string& sql, const std::string& files = "");

// For WriteRows: lets a large write run as stages. The engine must have met the names of the query.
warehouse::WriteRunner ClusterRunner(Work& work);
// The same for a query whose names the engine has not met, such as one that rewrites a table.
warehouse::WriteRunner RewriteRunner(Work& work);

}  // namespace tusk::sql::worker
