// The names in a scheduler's directory (docs/developing/formats/workflow-steps.md).
#pragma once

#include "common/metadata/directory.h"

namespace tusk::flow {

inline constexpr metadata::Role kSchedulerRole{"scheduler", "scheduler", "scheduler.dir"};
inline constexpr char kFlowLogDirectory[] = "flow-log";

}  // namespace tusk::flow
