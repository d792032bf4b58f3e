#include "sqlgateway/execution/jobs/plan_keys.h"

#include <algorithm>

#include <duckdb/planner/bound_expression_sql_exporter.hpp>
#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_binder.hpp>
#include "common/text/delimited.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::jobs {

using duckdb::Expression;
using duckdb::LogicalOperator;

std::string KeyOf(const Expression& key, LogicalOperator& child) {
  if (duckdb::BoundCastExpression::IsCast(key)) {
    const std::string inner = KeyOf(duckdb::BoundCastExpression::Child(key.Cast<duckdb::BoundFunctionExpression>()), child);
    return inner.empty() ? "" : "CAST(" + inner + " AS " + key.GetReturnType().ToString() + ")";
  }
  const auto bindings = child.GetColumnBindings();
  duckdb::BoundExpressionSQLExportContext context;
  context.resolve_binding = [&](const duckdb::ColumnBinding& binding) -> duckdb::optional<duckdb::ResolvedSQLColumnReference> {
    const auto index = static_cast<size_t>(std::find(bindings.begin(), bindings.end(), binding) - bindings.begin());
    if (index == bindings.size()) return {};
    return duckdb::ResolvedSQLColumnReference{{duckdb::Identifier("c" + std::to_string(index))}, child.types[index]};
  };
  if (key.GetExpressionClass() == duckdb::ExpressionClass::BOUND_COLUMN_REF) {
    const auto column = context.resolve_binding(key.Cast<duckdb::BoundColumnRefExpression>().Binding());
    return column ? column->names[0].GetIdentifierName() : "";
  }
  const auto exported = duckdb::BoundExpressionSQLExporter::Export(key, context);
  return exported.IsSuccess() ? "(" + exported.GetValue()->ToString() + ")" : "";
}

Expressions PointersTo(const duckdb::vector<duckdb::unique_ptr<Expression>>& expressions) {
  Expressions pointers;
  for (const auto& expression : expressions) pointers.push_back(expression.get());
  return pointers;
}

Keys KeysOf(const Expressions& expressions, LogicalOperator& child) {
  Keys keys;
  for (const Expression* expression : expressions) {
    keys.push_back(KeyOf(*expression, child));
    if (keys.back().empty()) return {};
  }
  return keys;
}

Keys Concatenated(Keys first, const Keys& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

const duckdb::Value* ConstantOf(const Expression& expression) {
  if (expression.GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return nullptr;
  const duckdb::Value& value = expression.Cast<duckdb::BoundConstantExpression>().GetValue();
  return value.IsNull() ? nullptr : &value;
}

std::string ColumnList(size_t count) {
  std::string list = "c0";
  for (size_t i = 1; i < count; ++i) list += ", c" + std::to_string(i);
  return list;
}

Keys AllColumns(size_t count) {
  Keys keys;
  for (size_t i = 0; i < count; ++i) keys.push_back("c" + std::to_string(i));
  return keys;
}

std::string HashOf(const Keys& keys) {
  Keys compared;
  for (const std::string& key : keys) compared.push_back("tusk_key(" + key + ")");
  return "hash(" + text::Join(compared) + ")";
}

void AddKeyFunction(duckdb::DatabaseInstance& database) {
  const auto collate = [](duckdb::FunctionBindExpressionInput& call) {
    duckdb::unique_ptr<Expression> key = std::move(call.children[0]);
    const duckdb::LogicalType type = key->GetReturnType();
    duckdb::ExpressionBinder::PushCollation(call.context, key, type);
    return key;
  };
  const auto keep_type = [](duckdb::ResolveScalarFunctionTypesInput& call) {
    call.GetBoundFunction().SetReturnType(call.GetArguments()[0]->GetReturnType());
  };
  engine::ScalarFunctions(database).Add("tusk_key", {duckdb::LogicalType::ANY}, duckdb::LogicalType::ANY,
                                        duckdb::ScalarFunction::NopFunction,
                                        {.sees_nulls = true, .resolve = keep_type, .replace = collate});
}

}  // namespace tusk::sql::jobs
