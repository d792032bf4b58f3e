#include "sqlgateway/execution/engine/plans/effectful_columns.h"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <utility>

#include <duckdb/function/function_binder.hpp>
#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/column_binding_map.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_filter.hpp>
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

constexpr const char* kReadColumn = "tusk_read_column";

using ReadColumns = duckdb::column_binding_set_t;

bool CallsOneOf(const duckdb::Expression& expression, std::initializer_list<const char*> names) {
  bool calls = false;
  if (expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_FUNCTION) {
    const auto& called = expression.Cast<duckdb::BoundFunctionExpression>().Function().GetName();
    calls = std::ranges::any_of(names, [&called](const char* name) { return called == name; });
  }
  duckdb::ExpressionIterator::EnumerateChildren(
      expression, [&](const duckdb::Expression& child) { calls = calls || CallsOneOf(child, names); });
  return calls;
}

// A condition would keep LIMIT from moving below nextval, so a number that reaches the result gets none.
bool NeedsReader(const duckdb::Expression& expression, bool is_read) {
  return CallsOneOf(expression, {"tusk_advisory", "tusk_setval", "tusk_set_config", "tusk_cancel", "sleep_ms", "setseed"}) ||
         (!is_read && CallsOneOf(expression, {"tusk_nextval"}));
}

void NoteColumnsOf(const duckdb::Expression& expression, ReadColumns* read) {
  if (expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_COLUMN_REF)
    read->insert(expression.Cast<duckdb::BoundColumnRefExpression>().Binding());
  duckdb::ExpressionIterator::EnumerateChildren(expression,
                                                [read](const duckdb::Expression& child) { NoteColumnsOf(child, read); });
}

bool HasEffect(duckdb::LogicalOperator& op) {
  return std::ranges::any_of(op.expressions, [](const auto& expression) { return NeedsReader(*expression, false); }) ||
         std::ranges::any_of(op.children, [](const auto& child) { return HasEffect(*child); });
}

// Returns the column of the operator's first expression among its own, if the engine drops the expressions that nothing reads.
std::optional<size_t> FirstComputedColumn(duckdb::LogicalOperator& op) {
  switch (op.type) {
    case duckdb::LogicalOperatorType::LOGICAL_PROJECTION: return 0;
    case duckdb::LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY: return op.Cast<duckdb::LogicalAggregate>().groups.size();
    case duckdb::LogicalOperatorType::LOGICAL_WINDOW: return op.GetColumnBindings().size() - op.expressions.size();
    default: return std::nullopt;
  }
}

// Puts a condition above each such column that reads it and is always true. `read` has the columns that are known to be read.
void ReadEffectfulColumns(duckdb::ClientContext& context, duckdb::unique_ptr<duckdb::LogicalOperator>& op, bool is_result,
                          ReadColumns* read) {
  duckdb::vector<duckdb::unique_ptr<duckdb::Expression>> columns;
  const std::optional<size_t> first = FirstComputedColumn(*op);
  const auto bindings = op->GetColumnBindings();
  if (is_result) read->insert(bindings.begin(), bindings.end());
  for (size_t i = 0; first && i < op->expressions.size(); ++i) {
    const duckdb::Expression& expression = *op->expressions[i];
    const duckdb::ColumnBinding column = bindings[*first + i];
    const bool is_read = read->count(column) > 0;
    if (is_read) NoteColumnsOf(expression, read);
    if (!is_result && NeedsReader(expression, is_read))
      columns.push_back(duckdb::make_uniq<duckdb::BoundColumnRefExpression>(expression.GetReturnType(), column));
  }
  using enum duckdb::LogicalOperatorType;
  const bool takes_result = op->type == LOGICAL_COPY_TO_FILE || op->type == LOGICAL_INSERT || op->type == LOGICAL_CREATE_TABLE ||
                            op->type == LOGICAL_EXPLAIN;
  for (auto& child : op->children) ReadEffectfulColumns(context, child, takes_result, read);
  if (columns.empty()) return;
  auto filter = duckdb::make_uniq<duckdb::LogicalFilter>(duckdb::FunctionBinder(context).BindScalarFunction(
      duckdb::Identifier::DefaultSchema(), duckdb::Identifier(kReadColumn), std::move(columns)));
  filter->children.push_back(std::move(op));
  op = std::move(filter);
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
    ReadColumns read;
    if (HasEffect(*plan)) ReadEffectfulColumns(input.context, plan, true, &read);
  };
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine
