// Keeps the number of files small in tables that get a commit each second. The tables are given by their directories.
//
// Errors: SQL errors. Thread: that of the warehouse, between two batches.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/workspace.h"

namespace tusk::databases::capture {

// It leaves files with many rows alone, because the next batch has to wait for it.
Status CompactSmallFiles(warehouse::Warehouse& warehouse, const std::vector<std::string>& folders);
Status VacuumTables(warehouse::Warehouse& warehouse, const std::set<std::string>& folders);

}  // namespace tusk::databases::capture
