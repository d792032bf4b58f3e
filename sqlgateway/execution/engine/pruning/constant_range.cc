#include "sqlgateway/execution/engine/pruning/constant_range.h"

#include <cmath>
#include <cstdlib>
#include <limits>

#include <duckdb/common/types/date.hpp>
#include <duckdb/common/types/timestamp.hpp>
#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "common/text/calendar.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalTypeId;

ConstantRange ExactRange(long double number) { return {number, number}; }

std::optional<ConstantRange> RangeOfNumber(const duckdb::Value& value) {
  const long double number = std::strtold(value.ToString().c_str(), nullptr);
  if (!std::isfinite(number)) return std::nullopt;
  if (value.type().IsIntegral()) return ExactRange(number);
  // The relative error of subnormal numbers is larger.
  const long double error = value.type().IsFloating()
                                ? std::abs(number) * tables::kFloatBoundError + std::numeric_limits<float>::min()
                                : std::abs(number) * tables::kDecimalBoundError;
  return ConstantRange{number - error, number + error};
}

bool CastKeepsBounds(const duckdb::LogicalType& from, const duckdb::LogicalType& to) {
  if (from.HasAlias() || to.HasAlias()) return false;
  if (from.IsIntegral()) return to.IsIntegral() || to.IsFloating() || to.id() == LogicalTypeId::DECIMAL;
  if (from.id() == LogicalTypeId::DECIMAL && to.id() == LogicalTypeId::DECIMAL)
    return duckdb::DecimalType::GetScale(from) <= duckdb::DecimalType::GetScale(to);
  if (from.id() == LogicalTypeId::DECIMAL || from.id() == LogicalTypeId::FLOAT) return to.id() == LogicalTypeId::DOUBLE;
  return from.id() == LogicalTypeId::DATE && to.id() == LogicalTypeId::TIMESTAMP;
}

}  // namespace

std::optional<ConstantRange> RangeOfConstant(const duckdb::Value& value) {
  const duckdb::LogicalType& type = value.type();
  if (value.IsNull() || type.HasAlias()) return std::nullopt;
  if (type.IsIntegral() || type.IsFloating() || type.id() == LogicalTypeId::DECIMAL) return RangeOfNumber(value);
  switch (type.id()) {
    case LogicalTypeId::BOOLEAN: return ExactRange(duckdb::BooleanValue::Get(value) ? 1 : 0);
    case LogicalTypeId::VARCHAR:
      if (!duckdb::StringType::GetCollation(type).empty()) return std::nullopt;
      return ConstantRange{duckdb::StringValue::Get(value), duckdb::StringValue::Get(value)};
    case LogicalTypeId::DATE: {
      const duckdb::date_t date = duckdb::DateValue::Get(value);
      if (!date.IsFinite()) return std::nullopt;
      return ExactRange(static_cast<long double>(date.days) * text::kDayMicros);
    }
    case LogicalTypeId::TIMESTAMP:
    case LogicalTypeId::TIMESTAMP_TZ: {
      const auto micros = value.GetValueUnsafe<int64_t>();
      if (!duckdb::timestamp_t(micros).IsFinite()) return std::nullopt;
      return ExactRange(static_cast<long double>(micros));
    }
    default: return std::nullopt;
  }
}

const duckdb::Expression& WithoutWideningCasts(const duckdb::Expression& expression) {
  if (!duckdb::BoundCastExpression::IsCast(expression)) return expression;
  const auto& cast = expression.Cast<duckdb::BoundFunctionExpression>();
  const duckdb::Expression& input = duckdb::BoundCastExpression::Child(cast);
  if (duckdb::BoundCastExpression::IsTryCast(cast) || !CastKeepsBounds(input.GetReturnType(), cast.GetReturnType()))
    return expression;
  return WithoutWideningCasts(input);
}

}  // namespace tusk::sql::engine
