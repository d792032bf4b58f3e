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
bool CallsVolatileFunction(const Expression& expression) {
  if (!expression.IsVolatile()) return false;
  bool has_reason = false, is_different = false;
  duckdb::ExpressionIterator::EnumerateChildren(expression, [&](const Expression& child) {
    has_reason = has_reason || child.IsVolatile();
    is_different = is_different || CallsVolatileFunction(child);
  });
  if (expression.GetExpressionClass() != ExpressionClass::BOUND_FUNCTION) return is_different || !has_reason;
  const auto& function = expression.Cast<duckdb::BoundFunctionExpression>().Function();
  if (function.GetName() == "error") return is_different;
  return is_different || !has_reason || function.GetStability() == duckdb::FunctionStability::VOLATILE;
}

}  // namespace

bool CallsVolatileFunction(LogicalOperator& op) {
  bool is_different = false;
  duckdb::LogicalOperatorVisitor::EnumerateExpressions(op, [&](duckdb::unique_ptr<Expression>* expression) {
    is_different = is_different || CallsVolatileFunction(**expression);
  });
  return is_different ||
         std::any_of(op.children.begin(), op.children.end(), [](auto& child) { return CallsVolatileFunction(*child); });
}

bool DrawsRandomly(const LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_SAMPLE ||
         std::any_of(op.children.begin(), op.children.end(), [](const auto& child) { return DrawsRandomly(*child); });
}

bool IsNondeterministic(const LogicalOperator& op) {
  using enum LogicalOperatorType;
  if (op.type == LOGICAL_LIMIT || op.type == LOGICAL_TOP_N || op.type == LOGICAL_SAMPLE || op.type == LOGICAL_WINDOW) return true;
  if (op.type == LOGICAL_DISTINCT && op.Cast<duckdb::LogicalDistinct>().distinct_type != duckdb::DistinctType::DISTINCT)
    return true;
  return std::any_of(op.children.begin(), op.children.end(), [](const auto& child) { return IsNondeterministic(*child); });
}

}  // namespace tusk::sql::jobs
