#include "sqlgateway/execution/engine/pruning/time_bounds.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/pruning/constant_range.h"
#include "sqlgateway/values/times/fields.h"

namespace tusk::sql::engine {
namespace {

using BoundEnd = BoundedChain::End;
using BoundStep = BoundedChain::Step;

// Within this range, adding an offset cannot overflow.
constexpr long double kMaxBoundMicros = 9e18L;

// Local time is not monotonic where the clocks change, so a bound takes the least favorable offset of the days around it. Values
// further away cannot pass the bound, since offsets differ by less than two days. As in Zone::OffsetOfLocal, each lasts over a day.
int64_t ExtremeOffsetMicros(const times::ZoneReference& zone, int64_t micros, bool is_least) {
  constexpr int kDaysAround = 3;
  const auto offset_on = [&](int day) {
    return zone.OffsetAt(times::FloorDivide(micros + day * times::kMicrosPerDay, times::kMicrosPerSecond));
  };
  int32_t offset_s = offset_on(0);
  for (int day = -kDaysAround; day <= kDaysAround; ++day)
    offset_s = is_least ? std::min(offset_s, offset_on(day)) : std::max(offset_s, offset_on(day));
  return offset_s * times::kMicrosPerSecond;
}

BoundStep LocalTimeStep(const times::ZoneReference& zone) {
  return [zone](int64_t micros, BoundEnd end) { return micros + ExtremeOffsetMicros(zone, micros, end == BoundEnd::kLow); };
}

BoundStep InstantStep(const times::ZoneReference& zone) {
  return [zone](int64_t micros, BoundEnd end) { return micros - ExtremeOffsetMicros(zone, micros, end == BoundEnd::kHigh); };
}

BoundStep TruncationStep(times::Unit unit) {
  return [unit](int64_t micros, BoundEnd /*end*/) {
    const Result<times::Timestamp> truncated = times::Truncate({unit}, times::Timestamp{micros}, {});
    return truncated.ok() ? std::optional(truncated->micros) : std::nullopt;
  };
}

std::optional<std::string> ConstantTextOf(const duckdb::Expression& argument) {
  if (argument.GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return std::nullopt;
  const duckdb::Value& value = argument.Cast<duckdb::BoundConstantExpression>().GetValue();
  if (value.IsNull() || value.type().id() != duckdb::LogicalTypeId::VARCHAR) return std::nullopt;
  return duckdb::StringValue::Get(value);
}

// A POSIX rule is left out, because it may have an offset of a week, or one that lasts a minute.
std::optional<times::ZoneReference> ConstantZoneOf(const duckdb::Expression& argument) {
  const std::optional<std::string> name = ConstantTextOf(argument);
  if (!name) return std::nullopt;
  const Result<times::ZoneReference> named = times::ZoneReference::Named(*name);
  if (!named.ok() || (named->zone && !named->zone->has_history() && !named->zone->ConstantOffset())) return std::nullopt;
  return *named;
}

struct BoundedCall {
  const duckdb::Expression* argument = nullptr;
  std::vector<BoundStep> steps{};
};

// Returns a call whose argument is a timestamp, with or without a time zone, and whose result is of the other kind.
BoundedCall ZoneConversionOf(const duckdb::Expression& argument, const times::ZoneReference& zone) {
  const bool is_instant = argument.GetReturnType().id() == duckdb::LogicalTypeId::TIMESTAMP_TZ;
  return {&argument, {is_instant ? LocalTimeStep(zone) : InstantStep(zone)}};
}

std::optional<BoundedCall> TruncationOf(const duckdb::Expression& unit_name, const duckdb::Expression& argument,
                                        const std::optional<times::ZoneReference>& zone) {
  const std::optional<times::Unit> unit = times::UnitNamed(ConstantTextOf(unit_name).value_or(""));
  if (!unit || !zone) return std::nullopt;
  switch (argument.GetReturnType().id()) {
    case duckdb::LogicalTypeId::TIMESTAMP: return BoundedCall{&argument, {TruncationStep(*unit)}};
    case duckdb::LogicalTypeId::TIMESTAMP_TZ:
      return BoundedCall{&argument, {LocalTimeStep(*zone), TruncationStep(*unit), InstantStep(*zone)}};
    default: return std::nullopt;
  }
}

// The names are those of functions/time_functions.cc.
std::optional<BoundedCall> BoundedCallOf(const duckdb::Expression& expression, const times::ZoneReference& session_zone) {
  if (expression.GetExpressionClass() != duckdb::ExpressionClass::BOUND_FUNCTION) return std::nullopt;
  const auto& call = expression.Cast<duckdb::BoundFunctionExpression>();
  if (duckdb::BoundCastExpression::IsCast(call)) {
    const duckdb::Expression& input = duckdb::BoundCastExpression::Child(call);
    if (input.GetReturnType() != duckdb::LogicalType::TIMESTAMP || call.GetReturnType() != duckdb::LogicalType::DATE)
      return std::nullopt;
    return BoundedCall{&input, {TruncationStep(times::Unit::kDay)}};
  }
  const auto& name = call.Function().GetName();
  const auto& arguments = call.GetChildren();
  if (name == "tusk_date")
    return BoundedCall{arguments[0].get(), {LocalTimeStep(session_zone), TruncationStep(times::Unit::kDay)}};
  if ((name == "tusk_timestamp" || name == "tusk_timestamptz") && arguments.size() == 1)
    return ZoneConversionOf(*arguments[0], session_zone);
  if (name == "tusk_date_trunc")
    return TruncationOf(*arguments[0], *arguments[1], arguments.size() == 2 ? session_zone : ConstantZoneOf(*arguments[2]));
  if (name != "tusk_timezone" || arguments.size() != 2) return std::nullopt;
  const std::optional<times::ZoneReference> zone = ConstantZoneOf(*arguments[0]);
  return zone ? std::optional(ZoneConversionOf(*arguments[1], *zone)) : std::nullopt;
}

}  // namespace

BoundedChain::BoundedChain(duckdb::ClientContext& context, const duckdb::Expression& expression)
    : input_(&WithoutWideningCasts(expression)) {
  const times::ZoneReference& zone = TimeSettingsOf(&context).zone;
  while (const std::optional<BoundedCall> call = BoundedCallOf(*input_, zone)) {
    steps_.insert(steps_.begin(), call->steps.begin(), call->steps.end());
    input_ = &WithoutWideningCasts(*call->argument);
  }
}

tables::ColumnBounds BoundedChain::Apply(tables::ColumnBounds of_input) const {
  if (steps_.empty()) return of_input;
  of_input.low = ApplyToEnd(of_input.low, End::kLow);
  of_input.high = ApplyToEnd(of_input.high, End::kHigh);
  return of_input;
}

std::optional<tables::Bound> BoundedChain::ApplyToEnd(const std::optional<tables::Bound>& bound, End end) const {
  const long double* const number = bound ? std::get_if<long double>(&*bound) : nullptr;
  if (number == nullptr) return std::nullopt;
  long double micros = *number;
  for (const Step& step : steps_) {
    const std::optional<int64_t> next =
        std::abs(micros) < kMaxBoundMicros ? step(static_cast<int64_t>(micros), end) : std::nullopt;
    if (!next) return std::nullopt;
    micros = static_cast<long double>(*next);
  }
  return micros;
}

}  // namespace tusk::sql::engine
