#include <cmath>
#include <functional>
#include <string>

#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/float_math.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;

// `Plain` is the operator of C++, and `kChecked` PostgreSQL's. They differ only in results that are zero or not finite.
template <class Float, class Plain, Result<Float> (*kChecked)(Float, Float)>
void ApplyFloatOperator(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  duckdb::BinaryExecutor::Execute<Float, Float, Float>(in.data[0], in.data[1], out, [](Float a, Float b) {
    const Float result = Plain()(a, b);
    return std::isnormal(result) ? result : ValueOrRaise(kChecked(a, b));
  });
}

template <class Float>
void AddFloatOperators(ScalarFunctions& functions, const LogicalType& type) {
  functions.Add("tusk_float_add", {type, type}, type, ApplyFloatOperator<Float, std::plus<>, types::AddFloats<Float>>);
  functions.Add("tusk_float_subtract", {type, type}, type, ApplyFloatOperator<Float, std::minus<>, types::SubtractFloats<Float>>);
  functions.Add("tusk_float_multiply", {type, type}, type,
                ApplyFloatOperator<Float, std::multiplies<>, types::MultiplyFloats<Float>>);
  functions.Add("tusk_float_divide", {type, type}, type, ApplyFloatOperator<Float, std::divides<>, types::DivideFloats<Float>>);
}

template <class Integer>
void AddIntegerFunctions(ScalarFunctions& functions, const LogicalType& type) {
  // A smallint is shifted as an integer, and the distance counts modulo the width.
  using Wide = std::conditional_t<sizeof(Integer) == 8, int64_t, int32_t>;
  constexpr int32_t kDistanceMask = sizeof(Wide) * 8 - 1;
  functions.AddStrict("tusk_shift_left", {type, LogicalType::INTEGER}, type, [](Integer value, int32_t distance) {
    return static_cast<Integer>(Wide{value} << (distance & kDistanceMask));
  });
  functions.AddStrict("tusk_shift_right", {type, LogicalType::INTEGER}, type, [](Integer value, int32_t distance) {
    return static_cast<Integer>(Wide{value} >> (distance & kDistanceMask));
  });
  functions.AddStrict("tusk_float_to_int" + std::to_string(sizeof(Integer)), {LogicalType::DOUBLE}, type,
                      types::FloatToInteger<Integer>);
}

}  // namespace

void AddFloatFunctions(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  const LogicalType real = LogicalType::DOUBLE;
  AddFloatOperators<float>(functions, LogicalType::FLOAT);
  AddFloatOperators<double>(functions, real);
  for (const types::FloatFunction& function : types::FloatFunctions())
    functions.AddStrict(std::string("tusk_float_") + function.name, {real}, real, function.call);
  functions.AddStrict("tusk_float_power", {real, real}, real, types::FloatPower);
  functions.AddStrict("tusk_float_atan2d", {real, real}, real, types::ArcTangentInDegrees);
  functions.AddStrict("tusk_float_bucket", {real, real, real, LogicalType::INTEGER}, LogicalType::INTEGER, types::FloatBucket);
  functions.AddStrict("tusk_float_narrow", {real}, LogicalType::FLOAT, types::NarrowFloat);

  AddIntegerFunctions<int16_t>(functions, LogicalType::SMALLINT);
  AddIntegerFunctions<int32_t>(functions, LogicalType::INTEGER);
  AddIntegerFunctions<int64_t>(functions, LogicalType::BIGINT);
  functions.AddStrict("tusk_series_step", {LogicalType::BIGINT}, LogicalType::BIGINT, [](int64_t step) {
    if (step == 0) Raise(sqlstate::kInvalidParameter, "step size cannot equal zero");
    return step;
  });
  functions.AddStrict("tusk_int4_to_oid", {LogicalType::INTEGER}, LogicalType::UINTEGER,
                      [](int32_t value) { return static_cast<uint32_t>(value); });
  functions.AddStrict("tusk_oid_to_int4", {LogicalType::UINTEGER}, LogicalType::INTEGER,
                      [](uint32_t value) { return static_cast<int32_t>(value); });
  functions.AddStrict("tusk_int8_to_oid", {LogicalType::BIGINT}, LogicalType::UINTEGER, [](int64_t value) {
    if (value != static_cast<uint32_t>(value)) Raise(sqlstate::kNumberOutOfRange, "OID out of range");
    return static_cast<uint32_t>(value);
  });
}

}  // namespace tusk::sql::engine
