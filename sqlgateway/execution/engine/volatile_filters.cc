#include "sqlgateway/execution/engine/volatile_filters.h"

#include <algorithm>
#include <utility>

#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/operator/logical_limit.hpp>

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

// As in PostgreSQL, no condition moves across OFFSET 0. A WITH query counts as joined, because it may be inlined into a join.
void FenceVolatileFilters(duckdb::unique_ptr<duckdb::LogicalOperator>& op, bool may_be_joined) {
  const bool joins = op->children.size() > 1 && op->type != duckdb::LogicalOperatorType::LOGICAL_UNION;
  for (auto& child : op->children) FenceVolatileFilters(child, may_be_joined || joins);
  if (!may_be_joined || op->type != duckdb::LogicalOperatorType::LOGICAL_FILTER) return;
  if (std::ranges::none_of(op->expressions, [](const auto& condition) { return VariesBetweenCalls(*condition); })) return;
  auto fence = duckdb::make_uniq<duckdb::LogicalLimit>(duckdb::BoundLimitNode(), duckdb::BoundLimitNode::ConstantValue(0));
  fence->children.push_back(std::move(op));
  op = std::move(fence);
}

}  // namespace

void AddVolatileFilterFences(duckdb::DatabaseInstance& database) {
  duckdb::OptimizerExtension extension;
  extension.pre_optimize_function = [](duckdb::OptimizerExtensionInput&, duckdb::unique_ptr<duckdb::LogicalOperator>& plan) {
    FenceVolatileFilters(plan, false);
  };
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine
