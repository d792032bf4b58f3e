// What the engine's functions on strings and JSON have in common. The signatures in functions/strings.sig and json.sig call them.
//
// Errors: the functions call Raise.
// Thread: they are added before the first query, and are called from any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {

void AddTextFunctions(duckdb::DatabaseInstance& database);
void AddStringAggregate(duckdb::DatabaseInstance& database);
void AddPatternFunctions(duckdb::DatabaseInstance& database);
void AddBpcharType(duckdb::DatabaseInstance& database);
void AddJsonbType(duckdb::DatabaseInstance& database);
void AddJsonFunctions(duckdb::DatabaseInstance& database);

// The engine type of bpchar without a length. It is a string that compares without its trailing spaces.
duckdb::LogicalType BpcharType();
// The engine type of jsonb. It is a string in normal form that compares by strings::JsonbSortKey.
duckdb::LogicalType JsonbType();

// One row of the arguments of a function that takes lists or NULL, or returns a list, which MapRows does not support.
class CallRow {
 public:
  CallRow(const duckdb::DataChunk& flat, size_t row) : arguments_(flat), row_(row) {}

  bool IsNull(size_t argument) const { return duckdb::FlatVector::IsNull(arguments_.data[argument], row_); }
  std::string_view Text(size_t argument) const { return ValueIn(arguments_.data[argument], row_).Bytes(); }
  std::optional<std::string_view> OptionalText(size_t argument) const {
    return IsNull(argument) ? std::nullopt : std::optional(Text(argument));
  }
  bool Bool(size_t argument) const { return ValueIn(arguments_.data[argument], row_).Get<bool>(); }
  // Returns the elements of a list of strings. Lists inside it are flattened, and `lengths` gets the length of each dimension.
  std::vector<std::optional<std::string_view>> Texts(size_t argument, std::vector<size_t>* lengths = nullptr) const;

 private:
  const duckdb::DataChunk& arguments_;
  const size_t row_;
};

using RowFunction = std::function<void(const CallRow& in, const ValueOut& out)>;
// Unless `sees_nulls` is set, a row with a NULL argument gives NULL without a call.
void MapCallRows(duckdb::DataChunk& in, duckdb::Vector& out, bool sees_nulls, const RowFunction& call);
void AddRowFunction(duckdb::DatabaseInstance& database, const std::string& name, duckdb::vector<duckdb::LogicalType> arguments,
                    const duckdb::LogicalType& result, RowFunction call, bool sees_nulls = false);

inline void WriteNullValue(const ValueOut& out) { duckdb::FlatVector::SetNull(out.vector, out.row, true); }
// Writes a string, which may be wrapped in std::optional for NULL and in Result for an error.
template <class Text>
void WriteTextValue(const Text& text, const ValueOut& out) {
  scalar_internal::WriteResult(text, out);
}
// Makes the value a list of `size` elements, and returns the place of the first.
ValueOut WriteListValue(size_t size, const ValueOut& out);
template <class Texts>
void WriteTextList(const Texts& texts, const ValueOut& out) {
  ValueOut element = WriteListValue(texts.size(), out);
  for (const auto& text : texts) {
    WriteTextValue(text, element);
    ++element.row;
  }
}

// Lets `rewrite` replace the calls of a function when a query is bound. It returns null to keep a call.
void SetCallRewrite(duckdb::DatabaseInstance& database, const std::string& name, duckdb::function_bind_expression_t rewrite);
// Returns the value of an argument if it is a constant other than NULL.
std::optional<duckdb::Value> ConstantArgument(const duckdb::FunctionBindExpressionInput& call, size_t argument);
// Returns a call of another function, with the first argument of `call` and then the constants.
duckdb::unique_ptr<duckdb::Expression> RedirectCall(duckdb::FunctionBindExpressionInput& call, const std::string& name,
                                                    const std::vector<duckdb::Value>& constants);

}  // namespace tusk::sql::engine
