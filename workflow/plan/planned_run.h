// A run as it would be, without a cluster.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "workflow/model/flow.h"

namespace tusk::flow {

struct PlannedRun {
  Run run{};
  std::vector<Result<Action>> actions{};  // One for each step.
};

Result<PlannedRun> PlanRun(const Flow& flow, int64_t time_s, uint64_t number, const std::string& user, int64_t now_ms);

}  // namespace tusk::flow
