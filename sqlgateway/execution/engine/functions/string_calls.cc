#include "sqlgateway/execution/engine/functions/string_calls.h"

#include <algorithm>
#include <utility>

#include <duckdb/catalog/catalog_entry/scalar_function_catalog_entry.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/execution/expression_executor.hpp>
#include <duckdb/function/function_binder.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>

namespace tusk::sql::engine {
namespace {

void FlattenWithListChildren(const duckdb::Vector& vector) {
  vector.Flatten();
  if (vector.GetType().id() == duckdb::LogicalTypeId::LIST) FlattenWithListChildren(duckdb::ListVector::GetChild(vector));
}

void CollectListTexts(const duckdb::Vector& vector, size_t row, size_t dimension, std::vector<size_t>* lengths,
                      std::vector<std::optional<std::string_view>>* texts) {
  if (duckdb::FlatVector::IsNull(vector, row)) {
    texts->emplace_back();
  } else if (vector.GetType().id() == duckdb::LogicalTypeId::LIST) {
    const auto list = ValueIn(vector, row).Get<duckdb::list_entry_t>();
    if (lengths != nullptr && lengths->size() == dimension) lengths->push_back(list.length);
    for (size_t i = 0; i < list.length; ++i)
      CollectListTexts(duckdb::ListVector::GetChild(vector), list.offset + i, dimension + 1, lengths, texts);
  } else if (vector.GetType().id() == duckdb::LogicalTypeId::VARCHAR) {
    texts->emplace_back(ValueIn(vector, row).Bytes());
  } else {
    Raise(sqlstate::kDatatypeMismatch, "an array of text was expected, but a value has the type " + vector.GetType().ToString());
  }
}

}  // namespace

std::vector<std::optional<std::string_view>> CallRow::Texts(size_t argument, std::vector<size_t>* lengths) const {
  std::vector<std::optional<std::string_view>> texts;
  CollectListTexts(arguments_.data[argument], row_, 0, lengths, &texts);
  return texts;
}

void MapCallRows(duckdb::DataChunk& in, duckdb::Vector& out, bool sees_nulls, const RowFunction& call) {
  for (const duckdb::Vector& argument : in.data) FlattenWithListChildren(argument);
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  duckdb::FlatVector::SetSize(out, in.size());
  for (ValueOut result(out); result.row < in.size(); ++result.row) {
    const auto is_null = [&](const duckdb::Vector& argument) { return duckdb::FlatVector::IsNull(argument, result.row); };
    !sees_nulls&& std::any_of(in.data.begin(), in.data.end(), is_null) ? WriteNullValue(result)
                                                                       : call(CallRow(in, result.row), result);
  }
}

void AddRowFunction(duckdb::DatabaseInstance& database, const std::string& name, duckdb::vector<duckdb::LogicalType> arguments,
                    const duckdb::LogicalType& result, RowFunction call, bool sees_nulls) {
  ScalarFunctions(database).Add(
      name, std::move(arguments), result,
      [call = std::move(call), sees_nulls](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
        MapCallRows(in, out, sees_nulls, call);
      },
      {.sees_nulls = sees_nulls});
}

ValueOut WriteListValue(size_t size, const ValueOut& out) {
  const size_t offset = duckdb::ListVector::GetListSize(out.vector);
  duckdb::ListVector::Reserve(out.vector, offset + size);
  duckdb::ListVector::SetListSize(out.vector, offset + size);
  out.Set(duckdb::list_entry_t(offset, size));
  return ValueOut(duckdb::ListVector::GetChildMutable(out.vector), offset);
}

void SetCallRewrite(duckdb::DatabaseInstance& database, const std::string& name, duckdb::function_bind_expression_t rewrite) {
  duckdb::ExtensionLoader(database, "tusk")
      .GetFunction(duckdb::Identifier(name))
      .functions.ApplyToFunctions([rewrite](duckdb::ScalarFunction& function) { function.SetBindExpressionCallback(rewrite); });
}

std::optional<duckdb::Value> ConstantArgument(const duckdb::FunctionBindExpressionInput& call, size_t argument) {
  const duckdb::Expression& expression = *call.children[argument];
  duckdb::Value value;
  if (!expression.IsFoldable() || expression.HasParameter() ||
      !duckdb::ExpressionExecutor::TryEvaluateScalar(call.context, expression, value) || value.IsNull()) {
    return std::nullopt;
  }
  return value;
}

duckdb::unique_ptr<duckdb::Expression> RedirectCall(duckdb::FunctionBindExpressionInput& call, const std::string& name,
                                                    const std::vector<duckdb::Value>& constants) {
  duckdb::vector<duckdb::unique_ptr<duckdb::Expression>> arguments;
  arguments.push_back(std::move(call.children[0]));
  for (const duckdb::Value& constant : constants)
    arguments.push_back(duckdb::make_uniq<duckdb::BoundConstantExpression>(constant));
  return duckdb::FunctionBinder(call.context)
      .BindScalarFunction(duckdb::Identifier::DefaultSchema(), duckdb::Identifier(name), std::move(arguments));
}

}  // namespace tusk::sql::engine
