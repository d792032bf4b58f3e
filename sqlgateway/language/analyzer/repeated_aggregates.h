// The engine computes equal aggregates once. PostgreSQL does so only if nothing in them is volatile. So each such call after the
// first gets a condition of its own in FILTER, which is always true and which the engine cannot fold. The calls' texts are not
// compared, since the engine may simplify different ones to the same.
//
// Thread: that of the analysis.
#pragma once

#include <string>

#include "sqlgateway/language/analyzer/calls.h"

namespace tusk::sql::analyzer {

// Takes the call of an aggregate without OVER.
void SeparateIfRepeated(Analysis& analysis, Call* call);

// Whether the texts are equal but for those conditions. A sort key that repeats an item of the select list means that item.
bool AreSameExpression(const std::string& a, const std::string& b);

}  // namespace tusk::sql::analyzer
