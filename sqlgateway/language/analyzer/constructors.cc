// ARRAY[...] and ROW(...).
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {

Result<Value> AnalyzeArray(Scope& scope, const PgQuery__AArrayExpr& array, const types::Type* target) {
  std::vector<Value> elements;
  for (const Node* node : List(array.n_elements, array.elements)) {
    TUSK_ASSIGN(Value element, Is(node, PG_QUERY__NODE__NODE_A_ARRAY_EXPR) ? AnalyzeArray(scope, *node->a_array_expr, target)
                                                                           : AnalyzeValue(scope, *node));
    elements.push_back(std::move(element));
  }
  if (elements.empty()) {
    if (target != nullptr)
      return Value{.sql = "CAST([] AS " + types::EngineTypeOf(*target) + ")", .type = *target, .is_constant = true};
    return Fail(scope, sqlstate::kIndeterminateDatatype, "cannot determine type of empty array", array.location,
                "Explicitly cast to the desired type, for example ARRAY[]::integer[].");
  }
  const bool is_nested = std::ranges::any_of(elements, [](const Value& element) { return element.type.is_array(); });
  if (target != nullptr) {
    const types::Type element_type = types::ElementOf(*target);
    for (Value& element : elements) {
      TUSK_ASSIGN(element, Coerce(scope, std::move(element), is_nested ? types::ArrayOf(element_type) : element_type,
                                  CastContext::kExplicit));
    }
  }
  TUSK_ASSIGN(Value result, Unify(scope, &elements, "ARRAY"));
  result.sql = "[" + Joined(elements) + "]";
  result.type = types::ArrayOf(std::move(result.type));
  result.location = array.location;
  result.is_constant = std::ranges::all_of(elements, &Value::is_constant);
  if (is_nested) {
    // The engine's lists may differ in length, but the parts of an array may not.
    result.sql = "tusk_array_stack(" + result.sql + ")";
  } else {
    result.form = Value::Form::kArray;
    result.items = std::move(elements);
  }
  return result;
}

Result<std::vector<Value>> AnalyzeRowFields(Scope& scope, Nodes nodes) {
  std::vector<Value> fields;
  for (const Node* node : nodes) {
    if (IsStar(*node)) {
      TUSK_ASSIGN(std::vector<Column> columns, ExpandStar(scope, *node));
      for (Column& column : columns) fields.push_back(std::move(column.value));
    } else {
      TUSK_ASSIGN(Value field, AnalyzeValue(scope, *node));
      fields.push_back(std::move(field));
    }
  }
  return fields;
}

Result<Value> AnalyzeRow(Scope& scope, const PgQuery__RowExpr& row) {
  TUSK_ASSIGN(std::vector<Value> fields, AnalyzeRowFields(scope, List(row.n_args, row.args)));
  if (fields.empty()) return Unsupported(scope, "a row without fields is not supported", row.location);
  Value result = RowOf(std::move(fields));
  result.location = row.location;
  return result;
}

}  // namespace tusk::sql::analyzer
