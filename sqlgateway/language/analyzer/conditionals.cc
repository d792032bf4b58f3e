// CASE, COALESCE, GREATEST and LEAST.
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/guards.h"
#include "sqlgateway/language/analyzer/operators.h"
#include "sqlgateway/language/analyzer/padding.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> AnalyzeBranch(Scope& scope, const std::string& condition, const Node& result) {
  Guard guard(scope);
  guard.SkipIf(condition + " IS NOT TRUE");
  return AnalyzeValue(scope, result);
}

// `operand` is the value after CASE, or null.
Result<Value> CaseOver(Scope& scope, const PgQuery__CaseExpr& expression, const Value* operand) {
  std::vector<std::string> conditions;
  // The result of ELSE comes first, because it counts most for the type.
  std::vector<Value> results{{.sql = "NULL", .form = Value::Form::kNull}};
  Guard earlier_branches(scope);
  for (const Node* node : List(expression.n_args, expression.args)) {
    const PgQuery__CaseWhen& when = *node->case_when;
    TUSK_ASSIGN(Value condition, AnalyzeValue(scope, *when.expr));
    TUSK_ASSIGN(condition, operand != nullptr ? ApplyOperator(scope, "=", *operand, std::move(condition), when.location)
                                              : CoerceArgument(scope, std::move(condition), types::oid::kBool, "CASE/WHEN"));
    conditions.push_back(std::move(condition.sql));
    TUSK_ASSIGN(Value result, AnalyzeBranch(scope, conditions.back(), *when.result));
    results.push_back(std::move(result));
    earlier_branches.SkipIf(conditions.back());
  }
  if (expression.defresult != nullptr) {
    TUSK_ASSIGN(results[0], AnalyzeValue(scope, *expression.defresult));
  }
  TUSK_ASSIGN(Value value, Unify(scope, &results, "CASE"));
  value.sql = "(CASE";
  for (size_t i = 0; i < conditions.size(); ++i) value.sql += " WHEN " + conditions[i] + " THEN " + results[i + 1].sql;
  value.sql += " ELSE " + results[0].sql + " END)";
  return value;
}

}  // namespace

Result<Value> AnalyzeCase(Scope& scope, const PgQuery__CaseExpr& expression) {
  if (expression.arg == nullptr) return CaseOver(scope, expression, nullptr);
  TUSK_ASSIGN(Value operand, AnalyzeValue(scope, *expression.arg));
  TUSK_ASSIGN(operand, Resolved(scope, std::move(operand)));
  if (!IsVolatile(operand)) return CaseOver(scope, expression, &operand);
  return Let({std::move(operand)}, [&](std::vector<Value>& once) { return CaseOver(scope, expression, once.data()); });
}

Result<Value> AnalyzeCoalesce(Scope& scope, const PgQuery__CoalesceExpr& expression) {
  std::vector<Value> values;
  Guard earlier_values(scope);
  for (const Node* node : List(expression.n_args, expression.args)) {
    TUSK_ASSIGN(Value alternative, AnalyzeValue(scope, *node));
    earlier_values.SkipIf(alternative.sql + " IS NOT NULL");
    values.push_back(std::move(alternative));
  }
  TUSK_ASSIGN(Value value, Unify(scope, &values, "COALESCE"));
  value.sql = "COALESCE(" + Joined(values) + ")";
  return value;
}

Result<Value> AnalyzeMinMax(Scope& scope, const PgQuery__MinMaxExpr& expression) {
  const bool is_greatest = expression.op == PG_QUERY__MIN_MAX_OP__IS_GREATEST;
  TUSK_ASSIGN(std::vector<Value> values, AnalyzeValues(scope, List(expression.n_args, expression.args)));
  TUSK_ASSIGN(const Value common, Unify(scope, &values, is_greatest ? "GREATEST" : "LEAST"));
  // The engine's own functions order these types in another way than its operators do.
  const char category = CategoryOf(common.type);
  // Of equal numerics with different scales, the first one wins.
  const bool has_mixed_scales = common.type.oid == types::oid::kNumeric && common.scale < 0;
  const bool is_nested = common.type.is_array() || HasFields(common.type);
  if (!has_mixed_scales && !HasOwnPadding(common.type) && !is_nested && category != 'E' && category != 'T' && category != 'U' &&
      !common.type.Is(types::oid::kTimeTz))
    return Renamed(common, (is_greatest ? "greatest(" : "least(") + Joined(values) + ")");
  const auto choose = [&](std::vector<Value>& pair) -> Result<Value> {
    TUSK_ASSIGN(const Value wins, ApplyOperator(scope, is_greatest ? ">" : "<", pair[1], pair[0], expression.location));
    return Renamed(common, "(CASE WHEN " + pair[0].sql + " IS NULL OR " + wins.sql + " THEN " + pair[1].sql + " ELSE " +
                               pair[0].sql + " END)");
  };
  for (size_t i = 1; i < values.size(); ++i) {
    TUSK_ASSIGN(values[0], Reusing({values[0], values[i]}, choose));
  }
  return std::move(values[0]);
}

}  // namespace tusk::sql::analyzer
