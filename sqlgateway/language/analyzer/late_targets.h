// PostgreSQL evaluates volatile items of a select list, such as nextval, after ORDER BY and only for the rows that LIMIT
// reads. The engine evaluates them first, so they move into an outer query.
//
// Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/ordering.h"

namespace tusk::sql::analyzer {

// `query` lacks its `ordering`. `syntax` has the expression of each target, or null if the target must stay where it is.
// `groups` has the items of GROUP BY. Returns the whole query, or nothing if no target can be moved.
// Errors: 0A000 if a call of nextval cannot be moved.
Result<std::optional<Select>> WithLateTargets(Scope& scope, const Select& query, const std::vector<const Node*>& syntax,
                                              const Ordering& ordering, const std::vector<std::string>& groups);

}  // namespace tusk::sql::analyzer
