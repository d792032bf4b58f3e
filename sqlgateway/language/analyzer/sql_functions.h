// Inlines what the catalog stores as text: the bodies of SQL functions, and the checks and defaults of domains.
//
// Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/calls.h"

namespace tusk::sql::analyzer {

// Analyzes an expression that can name only `arguments`.
Result<Value> AnalyzeStoredExpression(Scope& scope, const std::string& text, const std::vector<Column>& arguments);

// Returns nothing if no function of a user takes the arguments, or if one of `built_ins` fits them better.
Result<std::optional<CallResult>> CallSqlFunction(Scope& scope, const Call& call,
                                                  std::span<const functions::Signature> built_ins);

}  // namespace tusk::sql::analyzer
