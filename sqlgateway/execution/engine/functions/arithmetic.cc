#include "sqlgateway/execution/engine/functions/arithmetic.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <utility>

#include <duckdb/catalog/catalog_entry/scalar_function_catalog_entry.hpp>
#include <duckdb/common/types/decimal.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "sqlgateway/execution/engine/exact_numbers.h"
#include "sqlgateway/execution/engine/functions/aggregates.h"

namespace tusk::sql::engine {
namespace {

using duckdb::BinaryExecutor;
using duckdb::DataChunk;
using duckdb::DecimalType;
using duckdb::ExpressionState;
using duckdb::hugeint_t;
using duckdb::Identifier;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::ScalarFunction;
using duckdb::UnaryExecutor;
using duckdb::Vector;

constexpr size_t kLongestText = (1 << 30) - 1;  // PostgreSQL's, and what a message to a client has room for

void ResolveDivision(duckdb::ResolveScalarFunctionTypesInput& input) {
  auto& function = input.GetBoundFunction();
  const LogicalType dividend = AsDecimal(input.GetArguments()[0]->GetReturnType());
  const LogicalType divisor = AsDecimal(input.GetArguments()[1]->GetReturnType());
  const uint8_t scale = DecimalType::GetScale(dividend), other = DecimalType::GetScale(divisor);
  function.GetArguments() = {LogicalType::DECIMAL(kExactWidth, scale), LogicalType::DECIMAL(kExactWidth, other)};
  function.SetReturnType(QuotientType(DecimalType::GetWidth(dividend) - scale + other));
}

void Divide(DataChunk& in, ExpressionState& state, Vector& out) {
  const auto& arguments = state.expr.Cast<duckdb::BoundFunctionExpression>().Function().GetArguments();
  const int shift =
      DecimalType::GetScale(out.GetType()) + DecimalType::GetScale(arguments[1]) - DecimalType::GetScale(arguments[0]);
  BinaryExecutor::Execute<hugeint_t, hugeint_t, hugeint_t>(in.data[0], in.data[1], out, [shift](hugeint_t a, hugeint_t b) {
    if (b == hugeint_t(0)) throw duckdb::OutOfRangeException("division by zero");
    return Quotient(Native(a), shift, Native(b));
  });
}

// DuckDB's product has the decimals of both sides, which for quotients are more than a number can have.
struct ExactProduct final : duckdb::ScalarFunctionInfo {
  explicit ExactProduct(const ScalarFunction& known) : resolve(known.GetResolveTypesCallback()), bind(known.GetBindCallback()) {}
  const duckdb::resolve_scalar_types_t resolve;
  const duckdb::bind_scalar_function_t bind;
};

void Multiply(DataChunk& in, ExpressionState& state, Vector& out) {
  const auto& arguments = state.expr.Cast<duckdb::BoundFunctionExpression>().Function().GetArguments();
  const int surplus =
      DecimalType::GetScale(arguments[0]) + DecimalType::GetScale(arguments[1]) - DecimalType::GetScale(out.GetType());
  BinaryExecutor::Execute<hugeint_t, hugeint_t, hugeint_t>(in.data[0], in.data[1], out, [surplus](hugeint_t a, hugeint_t b) {
    Wide divisor = 1;
    for (int i = 0; i < surplus; ++i) divisor *= 10;
    return Fitting(Rounded(Wide(Wide(Native(a)) * Wide(Native(b))), divisor));
  });
}

void ResolveProduct(duckdb::ResolveScalarFunctionTypesInput& input) {
  auto& function = input.GetBoundFunction();
  const LogicalType left = input.GetArguments()[0]->GetReturnType(), right = input.GetArguments()[1]->GetReturnType();
  const bool quotient = IsQuotient(left) || IsQuotient(right);
  if (!quotient && !IsPlainNumeric(left) && !IsPlainNumeric(right))
    return function.GetExtraFunctionInfo().Cast<ExactProduct>().resolve(input);
  const int of_left = DecimalType::GetScale(AsDecimal(left)), of_right = DecimalType::GetScale(AsDecimal(right));
  function.GetArguments() = {LogicalType::DECIMAL(kExactWidth, static_cast<uint8_t>(of_left)),
                             LogicalType::DECIMAL(kExactWidth, static_cast<uint8_t>(of_right))};
  // Decimals are left out, and never added: an average of BIGINT has one less than others.
  const auto digits = static_cast<uint8_t>(std::min<int>(of_left + of_right, kQuotientDigits));
  function.SetReturnType(quotient ? LogicalType::DECIMAL(kExactWidth, digits) : PlainNumeric());
}
duckdb::unique_ptr<duckdb::FunctionData> BindProduct(duckdb::BindScalarFunctionInput& input) {
  auto& function = input.GetBoundFunction();
  const auto bind = function.GetExtraFunctionInfo().Cast<ExactProduct>().bind;
  if (!IsQuotient(function.GetReturnType()) && !IsPlainNumeric(function.GetReturnType()))
    return bind == nullptr ? nullptr : bind(input);
  function.SetFunctionCallback(Multiply);
  function.SetStatisticsCallback(nullptr);
  return nullptr;
}

// DuckDB's own function of these arguments.
std::shared_ptr<const ScalarFunction> Known(duckdb::ExtensionLoader& loader, const char* name,
                                            const duckdb::vector<LogicalType>& arguments) {
  const ScalarFunction wanted(Identifier(name), arguments, LogicalType::SQLNULL, nullptr);
  for (const auto& known : loader.GetFunction(Identifier(name)).functions.functions) {
    if (known->GetSignature().IsSameOverload(wanted.GetSignature())) return std::make_shared<const ScalarFunction>(*known);
  }
  return nullptr;
}

void AddProduct(duckdb::ExtensionLoader& loader) {
  const auto known = Known(loader, "*", {LogicalTypeId::DECIMAL, LogicalTypeId::DECIMAL});
  if (!known) return;
  ScalarFunction product(*known);
  product.SetExtraFunctionInfo<ExactProduct>(*known);
  product.SetResolveTypesCallback(ResolveProduct);
  product.SetBindCallback(BindProduct);
  product.SetFallible();
  loader.RegisterFunction(std::move(product));
}

// The same function with an INTEGER for its BIGINT.
void Narrow(duckdb::ExtensionLoader& loader, const char* name, const duckdb::vector<LogicalType>& arguments) {
  const auto known = Known(loader, name, arguments);
  if (!known) return;
  ScalarFunction narrow(Identifier(name), arguments, LogicalType::INTEGER,
                        [call = known->GetFunctionCallback()](DataChunk& in, ExpressionState& state, Vector& out) {
                          Vector wide(LogicalType::BIGINT, in.size());
                          call(in, state, wide);
                          duckdb::VectorOperations::DefaultCast(wide, out, in.size());
                        });
  narrow.SetFallible();
  loader.RegisterFunction(std::move(narrow));
}

void ResolveExact(duckdb::ResolveScalarFunctionTypesInput& input) {
  const LogicalType type = AsDecimal(input.GetArguments()[0]->GetReturnType());
  input.GetBoundFunction().GetArguments()[0] = LogicalType::DECIMAL(kExactWidth, DecimalType::GetScale(type));
}
void ResolveSame(duckdb::ResolveScalarFunctionTypesInput& input) {
  const LogicalType type = AsDecimal(input.GetArguments()[0]->GetReturnType());
  input.GetBoundFunction().GetArguments()[0] = type;
  input.GetBoundFunction().SetReturnType(type);
}
void Same(DataChunk& in, ExpressionState&, Vector& out) { out.Reference(in.data[0]); }
// With the 15 digits that PostgreSQL takes over.
hugeint_t FromDouble(double value) {
  if (!std::isfinite(value)) TooLarge();
  char text[32];
  std::snprintf(text, sizeof text, "%.14e", value);
  const int exponent = std::atoi(std::strchr(text, 'e') + 1) - 14 + kPlainDigits;
  std::string digits;
  for (const char* at = text; *at != 'e'; ++at) {
    if (*at != '.') digits += *at;
  }
  const __int128 number = std::strtoll(digits.c_str(), nullptr, 10);
  if (exponent > 23) TooLarge();
  if (exponent < -16) return hugeint_t(0);
  return Huge(exponent >= 0 ? number * PowerOfTen(exponent) : Rounded(number, PowerOfTen(-exponent)));
}
void Sign(DataChunk& in, ExpressionState&, Vector& out) {
  const hugeint_t zero(0);
  UnaryExecutor::Execute<hugeint_t, int16_t>(in.data[0], out, [zero](hugeint_t value) {
    return static_cast<int16_t>(value > zero ? 1 : value < zero ? -1 : 0);
  });
}

template <class Number>
void ShiftLeft(DataChunk& in, ExpressionState&, Vector& out) {
  BinaryExecutor::Execute<Number, Number, Number>(in.data[0], in.data[1], out, [](Number value, Number places) {
    return static_cast<Number>(static_cast<std::make_unsigned_t<Number>>(value) << (places & (sizeof(Number) * 8 - 1)));
  });
}

}  // namespace

void AddArithmetic(duckdb::DatabaseInstance& database) {
  duckdb::ExtensionLoader loader(database, "tusk");
  const auto add = [&](const char* name, duckdb::vector<LogicalType> arguments, const LogicalType& result,
                       duckdb::scalar_function_t call, duckdb::resolve_scalar_types_t resolve = nullptr) {
    ScalarFunction function(Identifier(name), std::move(arguments), result, std::move(call));
    function.SetResolveTypesCallback(resolve);
    function.SetFallible();
    loader.RegisterFunction(std::move(function));
  };
  // With integer_division DuckDB writes // for every /.
  for (const char* name : {"/", "//"})
    add(name, {LogicalTypeId::DECIMAL, LogicalTypeId::DECIMAL}, LogicalTypeId::DECIMAL, Divide, ResolveDivision);
  add("<<", {LogicalType::INTEGER, LogicalType::INTEGER}, LogicalType::INTEGER, ShiftLeft<int32_t>);
  add("<<", {LogicalType::BIGINT, LogicalType::BIGINT}, LogicalType::BIGINT, ShiftLeft<int64_t>);
  add("-", {LogicalType::DATE, LogicalType::DATE}, LogicalType::INTEGER, [](DataChunk& in, ExpressionState&, Vector& out) {
    BinaryExecutor::Execute<duckdb::date_t, duckdb::date_t, int32_t>(
        in.data[0], in.data[1], out, [](duckdb::date_t a, duckdb::date_t b) { return a.days - b.days; });
  });
  add("-", {LogicalType::TIME, LogicalType::TIME}, LogicalType::INTERVAL, [](DataChunk& in, ExpressionState&, Vector& out) {
    BinaryExecutor::Execute<duckdb::dtime_t, duckdb::dtime_t, duckdb::interval_t>(
        in.data[0], in.data[1], out, [](duckdb::dtime_t a, duckdb::dtime_t b) {
          return duckdb::interval_t{0, 0, a.value - b.value};
        });
  });
  add("round", {LogicalType::DOUBLE}, LogicalType::DOUBLE, [](DataChunk& in, ExpressionState&, Vector& out) {
    UnaryExecutor::Execute<double, double>(in.data[0], out, [](double value) { return std::nearbyint(value); });
  });
  for (const LogicalTypeId type :
       {LogicalTypeId::SMALLINT, LogicalTypeId::INTEGER, LogicalTypeId::BIGINT, LogicalTypeId::DOUBLE}) {
    add("sign", {type}, LogicalType::DOUBLE, [](DataChunk& in, ExpressionState&, Vector& out) {
      Vector number(LogicalType::DOUBLE, in.size());
      duckdb::VectorOperations::DefaultCast(in.data[0], number, in.size());
      UnaryExecutor::Execute<double, double>(number, out, [](double value) { return value > 0 ? 1. : value < 0 ? -1. : value; });
    });
  }
  add("sign", {LogicalTypeId::DECIMAL}, LogicalType::DECIMAL(1, 0), Sign, ResolveExact);
  // Casts to numeric without a precision: exact numbers stay as they are.
  for (const LogicalTypeId type : {LogicalTypeId::DECIMAL, LogicalTypeId::INTEGER, LogicalTypeId::BIGINT})
    add("tusk_numeric", {type}, LogicalTypeId::DECIMAL, Same, ResolveSame);
  add("tusk_numeric", {LogicalType::VARCHAR}, PlainNumeric(), Same,
      [](duckdb::ResolveScalarFunctionTypesInput& input) { input.GetBoundFunction().GetArguments()[0] = PlainNumeric(); });
  add("tusk_numeric", {LogicalType::DOUBLE}, PlainNumeric(), [](DataChunk& in, ExpressionState&, Vector& out) {
    UnaryExecutor::Execute<double, hugeint_t>(in.data[0], out, FromDouble);
  });
  if (const auto repeat = Known(loader, "repeat", {LogicalType::VARCHAR, LogicalType::BIGINT})) {
    add("repeat", {LogicalType::VARCHAR, LogicalType::BIGINT}, LogicalType::VARCHAR,
        [call = repeat->GetFunctionCallback()](DataChunk& in, ExpressionState& state, Vector& out) {
          Vector lengths(LogicalType::BIGINT, in.size());
          BinaryExecutor::Execute<duckdb::string_t, int64_t, int64_t>(
              in.data[0], in.data[1], lengths, [](duckdb::string_t text, int64_t times) -> int64_t {
                if (text.GetSize() > 0 && times > static_cast<int64_t>(kLongestText / text.GetSize()))
                  throw duckdb::OutOfRangeException("requested length too large");
                return 0;
              });
          call(in, state, out);
        });
  }
  for (const char* name : {"length", "strlen", "bit_length", "strpos", "instr", "position"}) {
    Narrow(loader, name, {LogicalType::VARCHAR});
    Narrow(loader, name, {LogicalType::VARCHAR, LogicalType::VARCHAR});
  }
  AddProduct(loader);
  AddAggregates(database);
}

}  // namespace tusk::sql::engine
