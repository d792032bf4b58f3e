// Evaluates a condition on the partition values in a table's log. Thread: any.
#pragma once

#include <optional>

#include "sqlgateway/execution/engine/pruning/scan_files.h"

namespace tusk::sql::engine {

// Returns the files in which the condition holds for all rows. In the others it holds for none.
// Returns nothing if the condition depends on more than the partition, or fails for one of the files.
std::optional<FilePlaces> MatchPartitions(duckdb::ClientContext& context, const ScanFiles& files, const ScanColumns& columns,
                                          const duckdb::Expression& condition);

}  // namespace tusk::sql::engine
