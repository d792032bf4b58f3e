// Where the files of a run are stored in the DFS. docs/developing/formats/workflow-steps.md describes them.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "workflow/model/run.h"

namespace tusk::flow {

inline std::string RunDirectoryName(const Run& run) { return std::to_string(run.number) + "-" + std::to_string(run.time_s); }

// If the attempt's task is started again, the later logs have a further suffix.
inline std::string LogName(uint64_t attempt) { return std::to_string(attempt) + ".log"; }

}  // namespace tusk::flow
