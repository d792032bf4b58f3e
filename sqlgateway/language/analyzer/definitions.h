// The types, defaults and checks of tables.
//
// Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// See AnalyzeExpression in analyzer.h.
Result<Value> AnalyzeRowExpression(Scope& scope, const std::string& text, const std::vector<types::Field>& columns,
                                   const std::optional<types::Type>& target, const std::string& alias);

}  // namespace tusk::sql::analyzer
