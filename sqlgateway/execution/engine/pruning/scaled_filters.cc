#include "sqlgateway/execution/engine/pruning/scaled_filters.h"

#include <optional>
#include <string>
#include <utility>

#include <duckdb/planner/expression/bound_between_expression.hpp>
#include <duckdb/planner/expression/bound_comparison_expression.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression/bound_operator_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/values/types/numeric_bytes.h"

namespace tusk::sql::engine {
namespace {

using ComparedOperand = duckdb::unique_ptr<duckdb::Expression>;

const duckdb::Expression* FirstArgumentOfCall(const duckdb::Expression* expression, const char* function) {
  if (expression == nullptr || expression->GetExpressionClass() != duckdb::ExpressionClass::BOUND_FUNCTION) return nullptr;
  const auto& call = expression->Cast<duckdb::BoundFunctionExpression>();
  return call.Function().GetName() == function ? call.GetChildren()[0].get() : nullptr;
}

// Returns null unless the value is the collation key of a number that the stored form holds exactly.
ComparedOperand StoredDecimalOfKey(const duckdb::Value& key) {
  if (key.IsNull() || key.type().id() != duckdb::LogicalTypeId::BLOB) return nullptr;
  const std::string packed = duckdb::StringValue::Get(key) + std::string{'\0', kStoredNumericScale};
  const std::optional<types::Numeric> number = types::UnpackNumeric(packed);
  if (!number || !number->is_small() || number->DigitCount() > kMaxDecimalWidth || types::PackNumeric(*number) != packed)
    return nullptr;
  return duckdb::make_uniq<duckdb::BoundConstantExpression>(
      duckdb::Value::DECIMAL(ToHugeint(number->unscaled()), kMaxDecimalWidth, kStoredNumericScale));
}

ComparedOperand AsStoredDecimal(const duckdb::Expression& operand) {
  if (operand.GetExpressionClass() == duckdb::ExpressionClass::BOUND_CONSTANT)
    return StoredDecimalOfKey(operand.Cast<duckdb::BoundConstantExpression>().GetValue());
  const duckdb::Expression* const stored =
      FirstArgumentOfCall(FirstArgumentOfCall(&operand, "tusk_numeric_key"), "tusk_numeric_scaled");
  return stored != nullptr && IsStoredNumeric(stored->GetReturnType()) ? stored->Copy() : nullptr;
}

}  // namespace

void CompareStoredDecimals(ComparedOperand& condition) {
  using Between = duckdb::BoundBetweenExpression;
  duckdb::vector<ComparedOperand> operands;
  bool has_all = true;
  duckdb::ExpressionIterator::EnumerateChildren(*condition, [&](ComparedOperand& child) {
    CompareStoredDecimals(child);
    operands.push_back(AsStoredDecimal(*child));
    has_all = has_all && operands.back() != nullptr;
  });
  if (!has_all) return;
  const duckdb::ExpressionType type = condition->GetExpressionType();
  if (type == duckdb::ExpressionType::COMPARE_IN) {
    condition->Cast<duckdb::BoundOperatorExpression>().GetChildrenMutable() = std::move(operands);
  } else if (type == duckdb::ExpressionType::COMPARE_BETWEEN) {
    const auto& range = condition->Cast<duckdb::BoundFunctionExpression>();
    condition = Between::Create(std::move(operands[0]), std::move(operands[1]), std::move(operands[2]),
                                Between::LowerInclusive(range), Between::UpperInclusive(range));
  } else if (duckdb::BoundComparisonExpression::IsComparison(*condition)) {
    condition = duckdb::BoundComparisonExpression::Create(type, std::move(operands[0]), std::move(operands[1]));
  }
}

}  // namespace tusk::sql::engine
