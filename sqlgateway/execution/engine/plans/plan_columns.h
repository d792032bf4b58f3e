// Names for the positions, such as #0, that the engine writes only into its physical plan, after plan_names.h has named the logical
// one. They occur in aggregations, DISTINCT ON, INTERSECT and EXCEPT.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::engine {

// The names of the columns that an operator returns. It is empty if they are not known.
using PlanColumns = std::vector<std::string>;
// By keys such as "Groups", with a line for each expression.
using PlanDetails = std::map<std::string, std::string>;

// Replaces the positions in an operator's details with the columns of its inputs, and returns its own. `name` is the engine's.
PlanColumns NamePositions(std::string_view name, const std::vector<PlanColumns>& inputs, PlanDetails* details);

}  // namespace tusk::sql::engine
