// Holds the tables against their history when all is healed, and again after eight days and a vacuum. Then it
// restores each backup that is kept.
// Thread: one of the verifier's.
#pragma once

#include <string>

#include "tests/faults/simulation/run_plan.h"
#include "tests/faults/simulation/tables/stored_tables.h"

namespace tusk::sim {

// Returns the promise that was broken, or an empty text.
std::string CheckTablesAtEnd(dfs::FileSystem& fs, const RunPlan& plan, TableRun& run);

}  // namespace tusk::sim
