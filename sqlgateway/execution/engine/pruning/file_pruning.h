// Removes the files of a scan in which, by their partition or their statistics, no row can meet a condition. A condition of an
// unknown form removes none. The conditions stay in the plan, so keeping a file is always right.
//
// Thread: any.
#pragma once

#include "sqlgateway/execution/engine/pruning/scan_files.h"

namespace tusk::sql::engine {

// Rows must meet all of the conditions.
void PruneFiles(duckdb::ClientContext& context, const ScanColumns& columns,
                const duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& conditions, ScanFiles* files);

// The same for the filters of a scan that begins, to which joins have added the keys of their other input.
void PruneFiles(duckdb::ClientContext& context, const duckdb::vector<duckdb::column_t>& fields,
                const duckdb::TableFilterSet& filters, ScanFiles* files);

}  // namespace tusk::sql::engine
