// What the runs of a flow read and write, as far as its file tells.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "workflow/model/flow.h"
#include "workflow/plan/script_lineage.h"

namespace tusk::flow {

struct FlowLineage : Lineage {
  // The steps that may use further data, such as all that run commands.
  std::vector<std::string> opaque_steps{};
};

// In paths, a star stands for what differs between runs. Tables are those of the next run.
FlowLineage LineageOf(const Flow& flow, const std::string& owner, int64_t now_ms);

}  // namespace tusk::flow
