// Keeps two runs of a coordinator from naming the same local hour when daylight saving ends.
//
// Thread: any.
#pragma once

#include "workflow/oozie/coordinator.h"

namespace tusk::flow::oozie {

// Errors: kInvalidArgument if a property of the workflow names a repeated hour and has the same value in an earlier run.
Status CheckRepeatedHour(const Coordinator& coordinator, const RunContext& context);

}  // namespace tusk::flow::oozie
