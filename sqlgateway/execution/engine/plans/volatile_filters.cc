#include "sqlgateway/execution/engine/plans/volatile_filters.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/logical_operator_visitor.hpp>
#include <duckdb/planner/operator/logical_limit.hpp>
#include <duckdb/planner/operator/logical_materialized_cte.hpp>

namespace tusk::sql::engine {
namespace {

// error() is volatile only so that it is not called early.
bool VariesBetweenCalls(const duckdb::Expression& expression) {
  if (expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_FUNCTION) {
    const auto& function = expression.Cast<duckdb::BoundFunctionExpression>().Function();
    if (function.GetStability() == duckdb::FunctionStability::VOLATILE && function.GetName() != "error") return true;
  }
  bool varies = false;
  duckdb::ExpressionIterator::EnumerateChildren(
      expression, [&](const duckdb::Expression& child) { varies = varies || VariesBetweenCalls(child); });
  return varies;
}

bool HasVaryingExpression(duckdb::LogicalOperator& op) {
  bool varies = false;
  duckdb::LogicalOperatorVisitor::EnumerateExpressions(
      op, [&](duckdb::unique_ptr<duckdb::Expression>* expression) { varies = varies || VariesBetweenCalls(**expression); });
  return varies;
}

bool HasVaryingCondition(duckdb::LogicalOperator& op) {
  using enum duckdb::LogicalOperatorType;
  return (op.type == LOGICAL_FILTER || op.type == LOGICAL_COMPARISON_JOIN || op.type == LOGICAL_ANY_JOIN) &&
         HasVaryingExpression(op);
}

// Returns whether the operator may give other rows each time. The engine would otherwise copy a WITH query for each reader if it
// is NOT MATERIALIZED or below a LIMIT.
bool MaterializeVaryingCtes(duckdb::LogicalOperator& op) {
  std::vector<bool> inputs;
  for (const auto& child : op.children) inputs.push_back(MaterializeVaryingCtes(*child));
  if (op.type == duckdb::LogicalOperatorType::LOGICAL_MATERIALIZED_CTE && inputs[0])
    op.Cast<duckdb::LogicalMaterializedCTE>().materialize = duckdb::CTEMaterialize::CTE_MATERIALIZE_ALWAYS;
  return std::ranges::count(inputs, true) > 0 || op.type == duckdb::LogicalOperatorType::LOGICAL_SAMPLE ||
         HasVaryingExpression(op);
}

// As in PostgreSQL, no condition moves across OFFSET 0. A WITH query counts as joined, because it may be inlined into a join.
// Join ordering drops a fence that stands directly on a join, so the select list above the condition gets one too. Returns whether
// that select list is still to come.
bool FenceVolatileFilters(duckdb::unique_ptr<duckdb::LogicalOperator>& op, bool may_be_joined) {
  const bool joins = op->children.size() > 1 && op->type != duckdb::LogicalOperatorType::LOGICAL_UNION;
  bool is_open = false;
  for (auto& child : op->children) is_open |= FenceVolatileFilters(child, may_be_joined || joins);
  const bool ends_subquery = is_open && op->type == duckdb::LogicalOperatorType::LOGICAL_PROJECTION;
  if (!may_be_joined || !(ends_subquery || HasVaryingCondition(*op))) return is_open && !ends_subquery;
  auto fence = duckdb::make_uniq<duckdb::LogicalLimit>(duckdb::BoundLimitNode(), duckdb::BoundLimitNode::ConstantValue(0));
  fence->children.push_back(std::move(op));
  op = std::move(fence);
  return !ends_subquery;
}

}  // namespace

void AddVolatileFilterFences(duckdb::DatabaseInstance& database) {
  duckdb::OptimizerExtension extension;
  extension.pre_optimize_function = [](duckdb::OptimizerExtensionInput&, duckdb::unique_ptr<duckdb::LogicalOperator>& plan) {
    MaterializeVaryingCtes(*plan);
    FenceVolatileFilters(plan, false);
  };
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine
