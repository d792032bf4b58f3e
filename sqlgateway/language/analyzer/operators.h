// Operators, and the constructs that are defined by them: IN, BETWEEN, ANY, NULLIF and IS DISTINCT FROM.
//
// Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sqlgateway/language/analyzer/expressions.h"

namespace tusk::sql::analyzer {

Result<Value> AnalyzeOperator(Scope& scope, const PgQuery__AExpr& expression, Use use);
// Two rows are compared field by field. Errors: 42883 and 42725.
Result<Value> ApplyOperator(Scope& scope, std::string_view name, Value left, Value right, int location);

// Operands that the engine's own comparison operator of the same name compares as PostgreSQL does.
struct NativeOperands {
  Value left, right;
};
// Returns nothing if the operator is not such a comparison.
Result<std::optional<NativeOperands>> AsNativeComparison(Scope& scope, std::string_view name, const Value& left,
                                                         const Value& right);

// These are defined in quantifiers.cc.
Result<Value> AnalyzeInList(Scope& scope, const PgQuery__AExpr& expression, std::string_view name);
Result<Value> AnalyzeAnyOrAll(Scope& scope, const PgQuery__AExpr& expression, std::string_view name, Use use);

}  // namespace tusk::sql::analyzer
