#include <algorithm>
#include <optional>

#include <duckdb/common/vector/list_vector.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/float_math.h"
#include "sqlgateway/values/types/number_pattern.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_bytes.h"
#include "sqlgateway/values/types/numeric_math.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DecimalType;
using duckdb::LogicalType;
using types::Numeric;
using types::Rounding;
using NumericArguments = std::span<const Numeric>;
using NumericResult = Result<Numeric>;

// Arguments keep their forms, so that none is converted twice.
void ResolveNumericArguments(duckdb::ResolveScalarFunctionTypesInput& input) {
  auto& arguments = input.GetBoundFunction().GetArguments();
  for (size_t i = 0; i < arguments.size(); ++i)
    arguments[i] = NumericReader::Reads(input.GetArgumentType(i)) ? input.GetArgumentType(i) : UnboundedNumeric();
}

// The result of abs has the form of its argument.
void ResolveSameForm(duckdb::ResolveScalarFunctionTypesInput& input) {
  ResolveNumericArguments(input);
  input.GetBoundFunction().SetReturnType(input.GetBoundFunction().GetArguments()[0]);
}

// A DECIMAL that is rounded to a constant scale remains a DECIMAL.
void ResolveRounding(duckdb::ResolveScalarFunctionTypesInput& input) {
  ResolveNumericArguments(input);
  const LogicalType& type = input.GetArgumentType(0);
  const auto scale = input.TryGetConstant(1);
  if (type.id() != duckdb::LogicalTypeId::DECIMAL || !scale || scale->IsNull() || !NumericReader::Reads(scale->type())) return;
  const Result<int16_t> decimals = types::NumericToInteger<int16_t>(NumericOfValue(*scale));
  if (!decimals.ok()) return;
  input.GetBoundFunction().SetReturnType(
      NumericTypeFor(DecimalType::GetWidth(type) - DecimalType::GetScale(type) + 1, std::max<int>(*decimals, 0)));
}

template <Rounding kRounding>
NumericResult RoundNumeric(NumericArguments x) {
  TUSK_ASSIGN(const int32_t scale, types::NumericToInteger<int32_t>(x[1]));
  return types::Rescale(x[0], std::clamp(scale, -types::kMaxWholeDigits - 1, types::kMaxNumericScale), kRounding);
}

NumericResult BucketOfNumeric(NumericArguments x) {
  TUSK_ASSIGN(const int32_t count, types::NumericToInteger<int32_t>(x[3]));
  TUSK_ASSIGN(const int32_t bucket, types::NumericBucket(x[0], x[1], x[2], count));
  return Numeric(bucket);
}

NumericResult FactorialOfNumeric(NumericArguments x) {
  TUSK_ASSIGN(const int64_t number, types::NumericToInteger<int64_t>(x[0]));
  return types::Factorial(number);
}

Status CheckSeries(const Numeric& start, const Numeric& stop, const Numeric& step) {
  for (const auto& [value, name] :
       {std::pair(&start, "start value"), std::pair(&stop, "stop value"), std::pair(&step, "step size")}) {
    if (!value->is_finite())
      return Refuse(sqlstate::kInvalidParameter, std::string(name) + " cannot be " + (value->is_nan() ? "NaN" : "infinity"));
  }
  if (step.is_zero()) return Refuse(sqlstate::kInvalidParameter, "step size cannot equal zero");
  constexpr int kMaxLength = 100'000'000;
  if (types::Compare(types::DivideToScale(types::Subtract(stop, start), step, 0, Rounding::kFloor), Numeric(kMaxLength)) < 0)
    return OkStatus();
  return Refuse("54000", "a series of numeric values can have at most " + std::to_string(kMaxLength) + " rows",
                "Generate integers, and compute the values from them.");
}

void GenerateNumericSeries(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  const NumericWriter writer(UnboundedNumeric());
  MapRows(in, out, [&](duckdb::string_t first, duckdb::string_t last, duckdb::string_t increment) {
    const Numeric stop = UnpackOrRaise(last), step = UnpackOrRaise(increment);
    Numeric value = UnpackOrRaise(first);
    RaiseIfError(CheckSeries(value, stop, step));
    duckdb::list_entry_t list(duckdb::ListVector::GetListSize(out), 0);
    for (; types::Compare(value, stop) * step.sign() <= 0; value = types::Add(value, step), ++list.length) {
      const size_t row = list.offset + list.length;
      duckdb::ListVector::Reserve(out, row + 1);
      duckdb::ListVector::SetListSize(out, row + 1);
      RaiseIfError(writer.Write(value, ValueOut(duckdb::ListVector::GetChildMutable(out), row)));
    }
    return list;
  });
}

// Parses a pattern again only when it differs from that of the previous row.
class NumberPatternCache {
 public:
  const types::NumberPattern& Get(std::string_view text) {
    if (text != text_) {
      text_ = text;
      pattern_ = ValueOrRaise(types::ParseNumberPattern(text_));
    }
    return pattern_;
  }

 private:
  std::string text_;
  types::NumberPattern pattern_;
};

void NumericToChar(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  NumberPatternCache patterns;
  MapRows(in, out, [&](duckdb::string_t value, std::string_view text) {
    return types::FormatNumeric(UnpackOrRaise(value), patterns.Get(text));
  });
}

template <class Float>
void FloatToChar(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  NumberPatternCache patterns;
  MapRows(in, out, [&](Float value, std::string_view text) {
    return types::FormatFloat(value, std::numeric_limits<Float>::digits10, patterns.Get(text));
  });
}

void TextToNumber(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  NumberPatternCache patterns;
  MapRows(in, out, [&](std::string_view written, std::string_view text) -> std::optional<std::string> {
    const std::optional<Numeric> value = ValueOrRaise(types::ReadFormattedNumber(written, patterns.Get(text)));
    if (!value) return std::nullopt;
    RaiseIfError(types::CheckRange(*value));
    return types::PackNumeric(*value);
  });
}

// The exponent leaves the number as it is for a reader that does not know the mark.
constexpr std::string_view kApproximateSuffix = "e0";

void NumericToMarkedText(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  MapRows(in, out, [](std::string_view packed) {
    const Numeric value = UnpackOrRaise({packed.data(), static_cast<uint32_t>(packed.size())});
    return types::NumericToText(value) + std::string(value.is_finite() && value.is_approximate() ? kApproximateSuffix : "");
  });
}

void MarkedTextToNumeric(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  MapRows(in, out, [](std::string_view text) {
    return types::PackNumeric(ValueOrRaise(types::ParseNumeric(text)).MarkApproximate(text.ends_with(kApproximateSuffix)));
  });
}

// A DECIMAL has all the decimals of its type. If those are more than a column stores, the engine has chosen them for a quotient.
void KeepNumerics(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  const LogicalType& type = in.data[0].GetType();
  if (type.id() == duckdb::LogicalTypeId::DECIMAL && DecimalType::GetScale(type) > kStoredNumericScale)
    return MapNumerics(in, out, [](NumericArguments x) { return KeepNumeric(Numeric(x[0]).MarkApproximate()); });
  MapNumerics(in, out, [](NumericArguments x) { return KeepNumeric(x[0]); });
}

// The code is the scale if the decimals end with a zero, and otherwise 0. That of an approximate value is -1 minus this number.
NumericResult ScaleCodeOfNumeric(NumericArguments x) {
  const int padded_scale = types::TrimScale(x[0]).scale() < x[0].scale() ? x[0].scale() : 0;
  return Numeric(x[0].is_approximate() ? -1 - padded_scale : padded_scale);
}

NumericResult ApplyScaleCode(NumericArguments x) {
  const auto code = static_cast<int>(x[1].unscaled());
  const int scale = std::min(code < 0 ? -1 - code : code, types::kMaxNumericScale);
  return Numeric(scale > x[0].scale() ? types::Rescale(x[0], scale) : x[0]).MarkApproximate(code < 0);
}

}  // namespace

void AddNumericFunctions(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  const LogicalType& numeric = UnboundedNumeric();
  const auto add_as = [&](const LogicalType& result, const std::string& name, size_t arguments, NumericCall call,
                          duckdb::resolve_scalar_types_t resolve = ResolveNumericArguments) {
    functions.Add(name, duckdb::vector<LogicalType>(arguments, LogicalType::ANY), result,
                  [call](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) { MapNumerics(in, out, call); },
                  {.resolve = resolve});
  };
  const auto add = [&](const std::string& name, size_t arguments, NumericCall call,
                       duckdb::resolve_scalar_types_t resolve = ResolveNumericArguments) {
    add_as(numeric, "tusk_numeric_" + name, arguments, call, resolve);
  };
  add("add", 2, [](NumericArguments x) -> NumericResult { return types::Add(x[0], x[1]); });
  add("subtract", 2, [](NumericArguments x) -> NumericResult { return types::Subtract(x[0], x[1]); });
  add("multiply", 2, [](NumericArguments x) -> NumericResult { return types::Multiply(x[0], x[1]); });
  functions.Add(
      "tusk_numeric_scaled", {StoredNumeric(), LogicalType::SMALLINT}, numeric,
      [](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) { MapNumerics(in, out, ApplyScaleCode); },
      {.may_fail = false});
  add_as(LogicalType::SMALLINT, "tusk_scale_code", 1, ScaleCodeOfNumeric);
  functions.Add("tusk_numeric_kept", {LogicalType::ANY}, numeric, KeepNumerics, {.resolve = ResolveNumericArguments});
  functions.Add("tusk_marked_text", {numeric}, LogicalType::VARCHAR, NumericToMarkedText);
  functions.Add("tusk_marked_numeric", {LogicalType::VARCHAR}, numeric, MarkedTextToNumeric);
  add("divide", 2, [](NumericArguments x) { return types::Divide(x[0], x[1]); });
  add("div", 2, [](NumericArguments x) { return types::DivideToInteger(x[0], x[1]); });
  add("mod", 2, [](NumericArguments x) { return types::Remainder(x[0], x[1]); });
  add("negate", 1, [](NumericArguments x) -> NumericResult { return types::Negate(x[0]); });
  add(
      "abs", 1, [](NumericArguments x) -> NumericResult { return types::Abs(x[0]); }, ResolveSameForm);
  add("sign", 1, [](NumericArguments x) -> NumericResult { return x[0].is_nan() ? x[0] : Numeric(x[0].sign()); });
  add("round", 2, RoundNumeric<Rounding::kHalfAwayFromZero>, ResolveRounding);
  add("trunc", 2, RoundNumeric<Rounding::kTowardZero>, ResolveRounding);
  add("floor", 2, RoundNumeric<Rounding::kFloor>, ResolveRounding);
  add("ceil", 2, RoundNumeric<Rounding::kCeiling>, ResolveRounding);
  add("trim_scale", 1, [](NumericArguments x) -> NumericResult { return types::TrimScale(x[0]); });
  // Equal values get equal bytes.
  add("distinct", 1, [](NumericArguments x) -> NumericResult { return types::TrimScale(x[0]).MarkApproximate(false); });
  // This is what the function above takes from a value.
  add("zero", 1, [](NumericArguments x) -> NumericResult {
    return Numeric(0, x[0].is_finite() ? x[0].scale() : 0).MarkApproximate(x[0].is_approximate());
  });
  add("sqrt", 1, [](NumericArguments x) { return types::SquareRoot(x[0]); });
  add("exp", 1, [](NumericArguments x) { return types::Exponential(x[0]); });
  add("ln", 1, [](NumericArguments x) { return types::NaturalLogarithm(x[0]); });
  add("log", 2, [](NumericArguments x) { return types::Logarithm(x[0], x[1]); });
  add("power", 2, [](NumericArguments x) { return types::Power(x[0], x[1]); });
  add("gcd", 2, [](NumericArguments x) -> NumericResult { return types::GreatestCommonDivisor(x[0], x[1]); });
  add("lcm", 2, [](NumericArguments x) -> NumericResult { return types::LeastCommonMultiple(x[0], x[1]); });
  add("factorial", 1, FactorialOfNumeric);
  add_as(LogicalType::INTEGER, "tusk_numeric_bucket", 4, BucketOfNumeric);
  const NumericCall same = [](NumericArguments x) -> NumericResult { return x[0]; };
  add_as(LogicalType::SMALLINT, "tusk_to_int2", 1, same);
  add_as(LogicalType::INTEGER, "tusk_to_int4", 1, same);
  add_as(LogicalType::BIGINT, "tusk_to_int8", 1, same);
  add_as(LogicalType::FLOAT, "tusk_to_float4", 1, same);
  add_as(LogicalType::DOUBLE, "tusk_to_float8", 1, same);

  functions.AddStrict("tusk_numeric_scale", {numeric}, LogicalType::INTEGER, [](duckdb::string_t bytes) {
    const Numeric value = UnpackOrRaise(bytes);
    return value.is_finite() ? std::optional<int32_t>(value.scale()) : std::nullopt;
  });
  functions.Add("tusk_numeric_series", {numeric, numeric, numeric}, LogicalType::LIST(numeric), GenerateNumericSeries);
  functions.Add("tusk_number_to_char", {numeric, LogicalType::VARCHAR}, LogicalType::VARCHAR, NumericToChar);
  functions.Add("tusk_number_to_char", {LogicalType::FLOAT, LogicalType::VARCHAR}, LogicalType::VARCHAR, FloatToChar<float>);
  functions.Add("tusk_number_to_char", {LogicalType::DOUBLE, LogicalType::VARCHAR}, LogicalType::VARCHAR, FloatToChar<double>);
  functions.Add("tusk_to_number", {LogicalType::VARCHAR, LogicalType::VARCHAR}, numeric, TextToNumber);
}

}  // namespace tusk::sql::engine
