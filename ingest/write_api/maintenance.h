// Background maintenance of a table: flushes its row log to Parquet, deletes the flushed segments, and compacts the small files
// that flushing leaves.
//
// Thread: the caller's.
#pragma once

#include "ingest/write_api/log_writer.h"

namespace tusk::sql::warehouse {
class Warehouse;
}  // namespace tusk::sql::warehouse

namespace tusk::sql::ingest {

Status FlushAndTrim(warehouse::Warehouse& warehouse, const FlushPlan& plan);
// The second half of that: deletes the segments whose rows `table` has in its data files, and that no stream needs.
Status TrimRowLog(dfs::FileSystem& files, const FlushPlan& plan, const tables::Snapshot& table);

}  // namespace tusk::sql::ingest
