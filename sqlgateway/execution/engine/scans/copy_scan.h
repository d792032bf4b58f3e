// The table functions tusk_copy_rows() and tusk_foreign_rows(). One thread at a time reads the input and cuts it into blocks, and
// all threads parse blocks. The rows keep their order.
//
// Thread: any, before the first query.
#pragma once

#include <functional>
#include <memory>

#include "sqlgateway/execution/engine/scans/copy_source.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// `find` returns the source of the current query, or null.
void AddCopyScan(duckdb::DatabaseInstance& database, std::function<std::shared_ptr<const CopySource>()> find);
// Adds tusk_foreign_rows(number), which reads only the columns that a query needs. `find` returns null for an unknown number.
void AddForeignScan(duckdb::DatabaseInstance& database, std::function<std::shared_ptr<const ForeignRows>(uint64_t)> find);

}  // namespace tusk::sql::engine
