#include "sqlgateway/execution/engine/plans/column_conditions.h"

#include <optional>
#include <utility>

#include <duckdb/planner/expression/bound_between_expression.hpp>
#include <duckdb/planner/expression/list.hpp>

namespace tusk::sql::engine {
namespace {

std::optional<ColumnCondition::Kind> KindOfComparison(duckdb::ExpressionType type) {
  switch (type) {
    case duckdb::ExpressionType::COMPARE_IN:
    case duckdb::ExpressionType::COMPARE_EQUAL: return ColumnCondition::Kind::kIn;
    case duckdb::ExpressionType::COMPARE_LESSTHAN: return ColumnCondition::Kind::kLess;
    case duckdb::ExpressionType::COMPARE_LESSTHANOREQUALTO: return ColumnCondition::Kind::kAtMost;
    case duckdb::ExpressionType::COMPARE_GREATERTHAN: return ColumnCondition::Kind::kGreater;
    case duckdb::ExpressionType::COMPARE_GREATERTHANOREQUALTO: return ColumnCondition::Kind::kAtLeast;
    default: return std::nullopt;
  }
}

// With a collation or a cast, the operand is a call.
void AddComparisonOfColumn(const duckdb::LogicalGet& scan, const duckdb::Expression& operand, duckdb::ExpressionType type,
                           const std::vector<const duckdb::Expression*>& constants, std::vector<ColumnCondition>* found) {
  const std::optional<ColumnCondition::Kind> kind = KindOfComparison(type);
  if (!kind || operand.GetExpressionClass() != duckdb::ExpressionClass::BOUND_COLUMN_REF) return;
  const auto& column = operand.Cast<duckdb::BoundColumnRefExpression>();
  if (column.Depth() > 0 || column.Binding().table_index != scan.table_index) return;
  ColumnCondition condition{scan.GetColumnIndex(column.Binding()).GetPrimaryIndex(), *kind};
  for (const duckdb::Expression* const constant : constants) {
    if (constant->GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return;
    const duckdb::Value& value = constant->Cast<duckdb::BoundConstantExpression>().GetValue();
    if (value.IsNull() || value.type() != operand.GetReturnType()) return;
    condition.values.push_back(value.ToString());
  }
  found->push_back(std::move(condition));
}

}  // namespace

void AddColumnConditions(const duckdb::Expression& condition, const duckdb::LogicalGet& scan,
                         std::vector<ColumnCondition>* found) {
  using Between = duckdb::BoundBetweenExpression;
  const duckdb::ExpressionType type = condition.GetExpressionType();
  if (type == duckdb::ExpressionType::COMPARE_IN) {
    const auto& operands = condition.Cast<duckdb::BoundOperatorExpression>().GetChildren();
    std::vector<const duckdb::Expression*> list;
    for (size_t i = 1; i < operands.size(); ++i) list.push_back(operands[i].get());
    AddComparisonOfColumn(scan, *operands[0], type, list, found);
  }
  if (condition.GetExpressionClass() != duckdb::ExpressionClass::BOUND_FUNCTION) return;
  const auto& call = condition.Cast<duckdb::BoundFunctionExpression>();
  if (type == duckdb::ExpressionType::COMPARE_BETWEEN) {
    AddComparisonOfColumn(scan, Between::Input(call), Between::LowerComparisonType(call), {&Between::LowerBound(call)}, found);
    AddComparisonOfColumn(scan, Between::Input(call), Between::UpperComparisonType(call), {&Between::UpperBound(call)}, found);
  } else if (duckdb::BoundComparisonExpression::IsComparison(condition)) {
    const duckdb::Expression &left = *call.GetChildren()[0], &right = *call.GetChildren()[1];
    AddComparisonOfColumn(scan, left, type, {&right}, found);
    AddComparisonOfColumn(scan, right, duckdb::FlipComparisonExpression(type), {&left}, found);
  }
}

}  // namespace tusk::sql::engine
