// Reads a table's ingested rows straight from its row log, when a full quota or disk prevents their flush to Parquet.
// A quota refuses writes, and must never refuse reads. Thread: that of the operation; the engine reads the rows on its own threads.
#pragma once

#include <memory>
#include <string>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/rowlog/record.h"

namespace tusk::sql::warehouse {

// Whether the error says that a quota or the disks are full.
bool IsOutOfSpace(const Status& status);

// Returns a query over the rows that the row log has made visible before `end` and that `table` lacks, with the columns as the
// data files would have them. Errors: 0A000 if the engine has no query at hand, as when a query is planned as a job.
Result<std::string> QueryOfUnflushedRows(engine::Engine& engine, std::shared_ptr<dfs::FileSystem> files,
                                         const std::string& folder, std::shared_ptr<const tables::Snapshot> table,
                                         rowlog::Position end);

}  // namespace tusk::sql::warehouse
