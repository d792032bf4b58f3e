// Leaves out the rows of a data file that its deletion vector names. Thread: any.
#pragma once

#include <string>

#include <duckdb/common/multi_file/multi_file_data.hpp>
#include <duckdb/main/client_context.hpp>
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::engine {

// `source`: what stands before paths of the DFS, as in TableData; `folder`: the table's. Null: the file has none. Raises an error that was found.
duckdb::unique_ptr<duckdb::DeleteFilter> ReadDeletionFilter(duckdb::ClientContext& context, const std::string& source,
                                                            const std::string& folder, const tables::DataFile& file);

}  // namespace tusk::sql::engine
