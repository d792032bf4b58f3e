#include "sqlgateway/execution/jobs/plan_determinism.h"

#include <algorithm>

#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/logical_operator_visitor.hpp>
#include <duckdb/planner/operator/logical_distinct.hpp>

namespace tusk::sql::jobs {

using duckdb::Expression;
using duckdb::ExpressionClass;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

// error() counts as volatile, so that nobody calls it early; but it answers nothing.
Volatility VolatilityOfExpression(const Expression& expression) {
  if (!expression.IsVolatile()) return Volatility::kNone;
  bool has_reason = false;
  Volatility of_arguments = Volatility::kNone;
  duckdb::ExpressionIterator::EnumerateChildren(expression, [&](const Expression& child) {
    has_reason = has_reason || child.IsVolatile();
    of_arguments = std::max(of_arguments, VolatilityOfExpression(child));
  });
  if (expression.GetExpressionClass() == ExpressionClass::BOUND_FUNCTION) {
    const auto& function = expression.Cast<duckdb::BoundFunctionExpression>().Function();
    if (function.GetName() == "error") return of_arguments;
    if (function.GetName() == "random") return Volatility::kOnlyRandom;
    if (function.GetStability() == duckdb::FunctionStability::VOLATILE) return Volatility::kOther;
  }
  return has_reason ? of_arguments : Volatility::kOther;
}

}  // namespace

Volatility VolatilityOf(LogicalOperator& op) {
  Volatility volatility = Volatility::kNone;
  duckdb::LogicalOperatorVisitor::EnumerateExpressions(op, [&](duckdb::unique_ptr<Expression>* expression) {
    volatility = std::max(volatility, VolatilityOfExpression(**expression));
  });
  return volatility;
}

bool DrawsRandomly(LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_SAMPLE || VolatilityOf(op) != Volatility::kNone ||
         std::any_of(op.children.begin(), op.children.end(), [](const auto& child) { return DrawsRandomly(*child); });
}

bool IsNondeterministic(LogicalOperator& op) {
  using enum LogicalOperatorType;
  if (VolatilityOf(op) != Volatility::kNone) return true;
  if (op.type == LOGICAL_LIMIT || op.type == LOGICAL_TOP_N || op.type == LOGICAL_SAMPLE || op.type == LOGICAL_WINDOW) return true;
  if (op.type == LOGICAL_DISTINCT && op.Cast<duckdb::LogicalDistinct>().distinct_type != duckdb::DistinctType::DISTINCT)
    return true;
  return std::any_of(op.children.begin(), op.children.end(), [](const auto& child) { return IsNondeterministic(*child); });
}

}  // namespace tusk::sql::jobs
