#include "sqlgateway/execution/engine/plans/effectful_columns.h"

#include <utility>

#include <duckdb/function/function_binder.hpp>
#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/operator/logical_filter.hpp>
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

constexpr const char* kReadColumn = "tusk_read_column";

bool HasEffect(const duckdb::Expression& expression) {
  bool has = false;
  if (expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_FUNCTION) {
    const auto& name = expression.Cast<duckdb::BoundFunctionExpression>().Function().GetName();
    has = name == "tusk_advisory" || name == "tusk_setval";
  }
  duckdb::ExpressionIterator::EnumerateChildren(expression,
                                                [&has](const duckdb::Expression& child) { has = has || HasEffect(child); });
  return has;
}

// Puts a condition above each such column that reads it and is always true.
void ReadEffectfulColumns(duckdb::ClientContext& context, duckdb::LogicalOperator& parent) {
  for (auto& child : parent.children) {
    ReadEffectfulColumns(context, *child);
    if (child->type != duckdb::LogicalOperatorType::LOGICAL_PROJECTION) continue;
    duckdb::vector<duckdb::unique_ptr<duckdb::Expression>> columns;
    for (size_t i = 0; i < child->expressions.size(); ++i) {
      if (!HasEffect(*child->expressions[i])) continue;
      columns.push_back(duckdb::make_uniq<duckdb::BoundColumnRefExpression>(child->expressions[i]->GetReturnType(),
                                                                            child->GetColumnBindings()[i]));
    }
    if (columns.empty()) continue;
    auto filter = duckdb::make_uniq<duckdb::LogicalFilter>(duckdb::FunctionBinder(context).BindScalarFunction(
        duckdb::Identifier::DefaultSchema(), duckdb::Identifier(kReadColumn), std::move(columns)));
    filter->children.push_back(std::move(child));
    child = std::move(filter);
  }
}

}  // namespace

void KeepEffectfulColumns(duckdb::DatabaseInstance& database) {
  const auto always_true = [](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    for (size_t row = 0; row < in.size(); ++row) out.SetValue(row, duckdb::Value::BOOLEAN(true));
  };
  ScalarFunctions(database).Add(
      kReadColumn, {duckdb::LogicalType::ANY}, duckdb::LogicalType::BOOLEAN, always_true,
      {.sees_nulls = true, .stability = duckdb::FunctionStability::VOLATILE, .variadic = duckdb::LogicalType::ANY});
  duckdb::OptimizerExtension extension;
  extension.pre_optimize_function = [](duckdb::OptimizerExtensionInput& input,
                                       duckdb::unique_ptr<duckdb::LogicalOperator>& plan) {
    ReadEffectfulColumns(input.context, *plan);
  };
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine
