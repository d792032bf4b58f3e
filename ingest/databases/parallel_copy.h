// Reads splits of a source concurrently, and writes their rows to one load.
//
// Thread: one for each split, all of which have ended when the function returns.
#pragma once

#include <string>
#include <vector>

#include "ingest/databases/source.h"

namespace tusk::databases {

// Returns the number of rows that were sent, or the first error. `target` must be between BeginLoad and EndLoad.
Result<uint64_t> CopyInParallel(const Source& source, const std::vector<std::string>& splits, Connection& target);

}  // namespace tusk::databases
