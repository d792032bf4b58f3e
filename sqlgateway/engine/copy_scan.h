// The table function tusk_copy_rows(). One thread at a time reads the input and cuts it into blocks, and all threads parse blocks.
// The rows keep their order.
//
// Thread: any, before the first query.
#pragma once

#include <functional>
#include <memory>

#include "sqlgateway/engine/copy_source.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// `find` returns the source of the current query, or null.
void AddCopyScan(duckdb::DatabaseInstance& database, std::function<std::shared_ptr<const CopySource>()> find);

}  // namespace tusk::sql::engine
