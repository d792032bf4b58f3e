// Writes the queries of outputs that run one after the other, and decides which relations are kept for several of them.
//
// Thread: one.
#pragma once

#include <vector>

#include "sqlgateway/tools/pig/compiler/relation.h"

namespace tusk::sql::pig {

struct Output {
  const Relation* relation = nullptr;  // none for a step without a query
  Step step{};                         // complete but for its query
};

// Returns the steps of the outputs, each after the kKeep and kStream steps that it is the first to need.
Result<Plan> PlanOutputs(Session& session, const std::vector<Output>& outputs);

}  // namespace tusk::sql::pig
