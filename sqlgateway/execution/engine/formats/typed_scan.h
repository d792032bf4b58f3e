// The table function tusk_typed_scan(NUMBER), which reads the Avro or ORC files of a TableData (text_table.h) in parallel.
//
// Thread: any.
#pragma once

#include <memory>

#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/table_files.h"

namespace tusk::sql::engine {

void AddTypedScan(duckdb::DatabaseInstance& database, std::shared_ptr<const FileSource> source, TableByNumber find);

}  // namespace tusk::sql::engine
