// Registers C++ scalar functions with the engine.
//
//   ScalarFunctions functions(database);
//   functions.AddStrict("tusk_repeat", {LogicalType::VARCHAR, LogicalType::INTEGER}, LogicalType::VARCHAR,
//                       [](std::string_view text, int32_t times) -> Result<std::string> { ... });
//
// Thread: any, before the first query. The functions themselves are called from any thread.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include <duckdb/function/scalar_function.hpp>
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/errors.h"

namespace tusk::sql::engine {

struct FunctionOptions {
  // The function handles NULL arguments itself. Otherwise the engine may replace a call that has one by NULL.
  bool sees_nulls = false;
  // CONSISTENT_WITHIN_QUERY if the result depends on the time, and VOLATILE if it differs between calls.
  duckdb::FunctionStability stability = duckdb::FunctionStability::CONSISTENT;
  // The type of any number of further arguments.
  duckdb::LogicalType variadic = duckdb::LogicalType(duckdb::LogicalTypeId::INVALID);
  // Sets the types of the arguments and of the result, where the signature has ANY or a bare DECIMAL.
  duckdb::resolve_scalar_types_t resolve = nullptr;
  duckdb::bind_scalar_function_t bind = nullptr;
  duckdb::init_local_state_t init_local_state = nullptr;
  // May return an expression that replaces the call, after its arguments have been cast.
  duckdb::function_bind_expression_t replace = nullptr;
  // A condition with a function that may fail is not moved into a scan below a select list.
  bool may_fail = true;
};

namespace scalar_internal {

template <class T>
T ReadArgument(const duckdb::UnifiedVectorFormat& format, size_t row) {
  const size_t index = format.sel->get_index(row);
  if constexpr (std::is_same_v<T, std::string_view>) {
    const auto& text = duckdb::UnifiedVectorFormat::GetDataUnsafe<duckdb::string_t>(format)[index];
    return {text.GetData(), text.GetSize()};
  } else {
    return duckdb::UnifiedVectorFormat::GetDataUnsafe<T>(format)[index];
  }
}

template <class T>
void WriteResult(const T& value, const ValueOut& out) {
  if constexpr (requires { value.status(); }) {
    if (!value.ok()) Raise(value.status());
    WriteResult(*value, out);
  } else if constexpr (requires { value.has_value(); }) {
    value.has_value() ? WriteResult(*value, out) : duckdb::FlatVector::SetNull(out.vector, out.row, true);
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, std::string_view>) {
    out.SetBytes(value);
  } else {
    out.Set(value);
  }
}

template <class Call, class Returned, class... Arguments, size_t... kIndexes>
void MapRows(duckdb::DataChunk& in, duckdb::Vector& out, const Call& call,
             std::type_identity<std::function<Returned(Arguments...)>>, std::index_sequence<kIndexes...>) {
  std::array<duckdb::UnifiedVectorFormat, sizeof...(Arguments)> formats;
  (in.data[kIndexes].ToUnifiedFormat(formats[kIndexes]), ...);
  (formats[kIndexes]
       .template VerifyVectorType<std::conditional_t<std::is_same_v<std::decay_t<Arguments>, std::string_view>, duckdb::string_t,
                                                     std::decay_t<Arguments>>>(),
   ...);
  const size_t count = in.size();
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  duckdb::FlatVector::SetSize(out, count);
  for (ValueOut result(out); result.row < count; ++result.row) {
    if ((formats[kIndexes].validity.RowIsValid(formats[kIndexes].sel->get_index(result.row)) && ...)) {
      WriteResult(call(ReadArgument<std::decay_t<Arguments>>(formats[kIndexes], result.row)...), result);
    } else {
      duckdb::FlatVector::SetNull(out, result.row, true);
    }
  }
}

template <class Returned, class... Arguments>
constexpr auto IndexesOf(std::type_identity<std::function<Returned(Arguments...)>>) {
  return std::index_sequence_for<Arguments...>();
}

}  // namespace scalar_internal

// Calls `call` for each row in which none of its arguments is NULL, and gives NULL for the other rows.
// Its parameters have the physical types of the first columns of `in`, with std::string_view for VARCHAR and BLOB. It returns
// the physical type of `out` or a string. That may be wrapped in std::optional for NULL, and in Result for an error.
template <class Call>
void MapRows(duckdb::DataChunk& in, duckdb::Vector& out, const Call& call) {
  constexpr std::type_identity<decltype(std::function(call))> kSignature;
  scalar_internal::MapRows(in, out, call, kSignature, scalar_internal::IndexesOf(kSignature));
}

class ScalarFunctions {
 public:
  explicit ScalarFunctions(duckdb::DatabaseInstance& database) : database_(database) {}

  // Adds a function on vectors, which may call Raise. If the name exists, this adds an overload, or replaces the one that has
  // the same arguments. `state.GetContext()` is the client for a CodecContext.
  void Add(const std::string& name, duckdb::vector<duckdb::LogicalType> arguments, const duckdb::LogicalType& result,
           duckdb::scalar_function_t call, const FunctionOptions& options = {});

  // Adds a function on single values, as MapRows describes it.
  template <class Call>
  void AddStrict(const std::string& name, duckdb::vector<duckdb::LogicalType> arguments, const duckdb::LogicalType& result,
                 Call call, const FunctionOptions& options = {}) {
    Add(
        name, std::move(arguments), result,
        [call](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) { MapRows(in, out, call); }, options);
  }

 private:
  duckdb::DatabaseInstance& database_;
};

// These end the query with an error that reaches the client with its SQLSTATE.
[[noreturn]] inline void Raise(std::string_view code, std::string message, std::string hint = {}) {
  Raise(Refuse(code, std::move(message), std::move(hint)));
}
inline void RaiseIfError(const Status& status) {
  if (!status.ok()) Raise(status);
}
template <class T>
T ValueOrRaise(Result<T> result) {
  if (!result.ok()) Raise(result.status());
  return std::move(*result);
}

}  // namespace tusk::sql::engine
