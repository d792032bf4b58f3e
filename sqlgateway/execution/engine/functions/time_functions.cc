// The engine's functions behind functions/times.sig.
#include <cmath>

#include <duckdb/common/types/timestamp.hpp>
#include <duckdb/planner/expression.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/times/arithmetic.h"
#include "sqlgateway/values/times/conversions.h"
#include "sqlgateway/values/times/fields.h"
#include "sqlgateway/values/times/output.h"
#include "sqlgateway/values/times/patterns.h"

namespace tusk::sql::engine {
namespace time_functions {
namespace {

using duckdb::LogicalType;
using std::string_view;
using times::Date, times::Time, times::TimeTz, times::Timestamp, times::TimestampTz, times::Interval, times::ZoneReference;

// What the rows of one vector share. The arguments that name a unit, a zone or a pattern are usually constant.
class Call {
 public:
  explicit Call(duckdb::ClientContext& its_client) : client(its_client), zone(TimeSettingsOf(&its_client).zone) {}
  const times::Field& Field(string_view name) {
    if (field_name_ != name) field_ = ValueOrRaise(times::Field::Named(field_name_.emplace(name)));
    return field_;
  }
  const ZoneReference& Zone(string_view name) {
    if (zone_name_ != name) named_ = ValueOrRaise(ZoneReference::Named(zone_name_.emplace(name)));
    return named_;
  }
  static ZoneReference Zone(Interval offset) { return ValueOrRaise(times::ZoneOfInterval(offset)); }
  const times::Pattern& Pattern(string_view text) {
    if (pattern_text_ != text) pattern_ = times::ParsePattern(pattern_text_.emplace(text));
    return pattern_;
  }

  duckdb::ClientContext& client;
  const ZoneReference& zone;

 private:
  std::optional<std::string> field_name_, zone_name_, pattern_text_;
  times::Field field_;
  ZoneReference named_;
  times::Pattern pattern_;
};

template <class T>
T Argument(const duckdb::UnifiedVectorFormat& format, size_t row) {
  if constexpr (requires { ToEngine(T()); }) {
    return FromEngine(scalar_internal::ReadArgument<decltype(ToEngine(T()))>(format, row));
  } else {
    return scalar_internal::ReadArgument<T>(format, row);
  }
}

template <class T>
void Store(const T& value, const ValueOut& out) {
  if constexpr (requires { value.status(); }) {
    if (!value.ok()) Raise(value.status());
    Store(*value, out);
  } else if constexpr (requires { value.has_value(); }) {
    value ? Store(*value, out) : duckdb::FlatVector::SetNull(out.vector, out.row, true);
  } else if constexpr (std::is_same_v<T, std::string>) {
    out.SetBytes(value);
  } else if constexpr (requires { ToEngine(value); }) {
    out.Set(ToEngine(value));
  } else if constexpr (std::is_same_v<T, duckdb::Value>) {
    out.vector.SetValue(out.row, value);
  } else if constexpr (std::is_same_v<T, times::FieldValue>) {
    if (std::isnan(value.approximate)) return duckdb::FlatVector::SetNull(out.vector, out.row, true);
    if (out.type().id() == duckdb::LogicalTypeId::DOUBLE) return out.Set(value.approximate);
    if (out.type().id() == duckdb::LogicalTypeId::DECIMAL) {
      if (std::isinf(value.approximate))
        Raise(sqlstate::kNotSupported, "extract of this field from a column with an infinite value is not supported",
              "Use date_part.");
      return out.Set(static_cast<int64_t>(value.digits));
    }
    using Kind = types::Numeric::Kind;
    const types::Numeric number = std::isinf(value.approximate)
                                      ? types::Numeric(value.approximate < 0 ? Kind::kMinusInfinity : Kind::kInfinity)
                                      : types::Numeric(value.digits, value.scale);
    RaiseIfError(NumericWriter(out.type()).Write(number, out));
  } else {
    out.Set(value);
  }
}

template <class T>
LogicalType ResultType() {
  if constexpr (requires(T value) { *value; }) {
    return ResultType<typename T::value_type>();
  } else {
    return TimeEngineType<T>();
  }
}

// Registers a strict function whose types follow from its C++ signature.
class Registry {
 public:
  explicit Registry(duckdb::DatabaseInstance& database) : functions_(database) {}

  template <class Function>
  void operator()(const char* name, Function function, const FunctionOptions& options = {},
                  const std::optional<LogicalType>& result = std::nullopt) {
    Add(name, function, &Function::operator(), options, result);
  }

 private:
  template <class Function, class Returned, class... Arguments>
  void Add(const char* name, Function function, Returned (Function::*)(Call&, Arguments...) const, const FunctionOptions& options,
           const std::optional<LogicalType>& result) {
    const auto run = [function](duckdb::DataChunk& in, duckdb::ExpressionState& state, duckdb::Vector& out) {
      Run<Arguments...>(function, in, state, out, std::index_sequence_for<Arguments...>());
    };
    functions_.Add(name, {TimeEngineType<Arguments>()...}, result.value_or(ResultType<Returned>()), run, options);
  }

  template <class... Arguments, class Function, size_t... kIndexes>
  static void Run(const Function& function, duckdb::DataChunk& in, duckdb::ExpressionState& state, duckdb::Vector& out,
                  std::index_sequence<kIndexes...>) {
    [[maybe_unused]] std::array<duckdb::UnifiedVectorFormat, sizeof...(Arguments)> formats;
    (in.data[kIndexes].ToUnifiedFormat(formats[kIndexes]), ...);
    Call call(state.GetContext());
    const size_t count = in.size();
    out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
    duckdb::FlatVector::SetSize(out, count);
    for (ValueOut result(out); result.row < count; ++result.row) {
      if ((formats[kIndexes].validity.RowIsValid(formats[kIndexes].sel->get_index(result.row)) && ...)) {
        Store(function(call, Argument<Arguments>(formats[kIndexes], result.row)...), result);
      } else {
        duckdb::FlatVector::SetNull(out, result.row, true);
      }
    }
  }

  ScalarFunctions functions_;
};

// Common fields are DECIMAL, which groups quickly. The others can be large or infinite, or have no fixed scale.
void ResolveExtract(duckdb::ResolveScalarFunctionTypesInput& input) {
  using times::Unit;
  const auto name = input.TryGetConstant(0);
  const std::optional<Unit> unit = name && !name->IsNull() ? times::UnitNamed(name->ToString()) : std::nullopt;
  const bool is_small = unit && (*unit <= Unit::kQuarter || *unit == Unit::kDayOfWeek || *unit == Unit::kIsoDayOfWeek ||
                                 (*unit == Unit::kYear && !input.GetArguments()[1]->IsFoldable()));
  const uint8_t scale = unit == Unit::kSecond ? 6 : unit == Unit::kMillisecond ? 3 : 0;
  input.GetBoundFunction().SetReturnType(is_small ? LogicalType::DECIMAL(18, scale) : UnboundedNumeric());
}

template <class T>
void AddFields(Registry& add) {
  const auto extract = [](Call& call, string_view unit, T value) { return times::Extract(call.Field(unit), value, call.zone); };
  add("tusk_extract", extract, {.resolve = ResolveExtract}, UnboundedNumeric());
  add("tusk_date_part", extract, {}, LogicalType(LogicalType::DOUBLE));
  if constexpr (requires { times::Truncate({}, T(), {}); }) {
    add("tusk_date_trunc",
        [](Call& call, string_view unit, T value) { return times::Truncate(call.Field(unit), value, call.zone); });
    add("tusk_to_char",
        [](Call& call, T value, string_view text) { return times::ToChar(value, call.Pattern(text), *call.zone.zone); });
  }
}

template <class Zone>
void AddAtTimeZone(Registry& add) {
  // As in PostgreSQL, the zone of an infinite value is not checked.
  add("tusk_timezone", [](Call& call, Zone zone, Timestamp value) {
    return times::ToTimestampTz(value, value.finite() ? call.Zone(zone) : call.zone);
  });
  add("tusk_timezone", [](Call& call, Zone zone, TimestampTz value) {
    return times::ToTimestamp(value, value.finite() ? call.Zone(zone) : call.zone);
  });
  add("tusk_timezone",
      [](Call& call, Zone zone, TimeTz value, TimestampTz now) { return times::ToTimeTz(value, call.Zone(zone), now); });
}

template <class T>
Result<duckdb::Value> Series(T value, T last, Interval step, const ZoneReference& zone) {
  constexpr size_t kMaxValues = 10'000'000;
  const times::Wide length = times::LengthOf(step);
  if (length == 0) return Refuse(sqlstate::kInvalidParameter, "step size cannot equal zero");
  duckdb::vector<duckdb::Value> values;
  while (length > 0 ? value.micros <= last.micros : value.micros >= last.micros) {
    if (!value.finite() || !last.finite() || values.size() == kMaxValues)
      return Refuse(sqlstate::kNotSupported, "a series of more than 10,000,000 timestamps is not supported");
    values.push_back(duckdb::Value::CreateValue(ToEngine(value)));
    TUSK_ASSIGN(const TimestampTz next, times::Add(TimestampTz{value.micros}, step, zone));
    value.micros = next.micros;
  }
  return duckdb::Value::LIST(TimeEngineType<T>(), std::move(values));
}

template <class T>
void AddOverlaps(ScalarFunctions functions) {
  const auto overlaps = [](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    std::array<duckdb::UnifiedVectorFormat, 4> formats;
    for (size_t i = 0; i < formats.size(); ++i) in.data[i].ToUnifiedFormat(formats[i]);
    out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
    duckdb::FlatVector::SetSize(out, in.size());
    for (ValueOut result(out); result.row < in.size(); ++result.row) {
      const auto end = [&](size_t i) -> times::PeriodEnd {
        if (!formats[i].validity.RowIsValid(formats[i].sel->get_index(result.row))) return std::nullopt;
        const T value = Argument<T>(formats[i], result.row);
        if constexpr (std::is_same_v<T, TimeTz>) return static_cast<int64_t>(ToEngine(value).sort_key());
        return value.micros;
      };
      Store(times::Overlaps(end(0), end(1), end(2), end(3)), result);
    }
  };
  functions.Add("tusk_overlaps", duckdb::vector<LogicalType>(4, TimeEngineType<T>()), LogicalType::BOOLEAN, overlaps,
                {.sees_nulls = true});
}

Result<Timestamp> TimestampOfFields(int32_t year, int32_t month, int32_t day, int32_t hour, int32_t minute, double seconds) {
  TUSK_ASSIGN(const Date date, times::MakeDate(year, month, day));
  TUSK_ASSIGN(const Time time, times::MakeTime(hour, minute, seconds));
  return times::Add(date, time);
}

void AddConversions(Registry& add) {
  add("tusk_date", [](Call& call, TimestampTz value) { return times::ToDate(value, call.zone); });
  add("tusk_timestamp", [](Call& call, TimestampTz value) { return times::ToTimestamp(value, call.zone); });
  add("tusk_timestamptz", [](Call& call, Date value) { return times::ToTimestampTz(value, call.zone); });
  add("tusk_timestamptz", [](Call& call, Timestamp value) { return times::ToTimestampTz(value, call.zone); });
  add("tusk_time", [](Call&, Timestamp value) { return times::ToTime(value); });
  add("tusk_time", [](Call& call, TimestampTz value) { return times::ToTime(value, call.zone); });
  add("tusk_time", [](Call&, TimeTz value) { return Time{value.micros}; });
  add("tusk_time", [](Call&, Interval value) { return times::AddMicros({}, value.micros); });
  add("tusk_timetz", [](Call& call, TimestampTz value) { return times::ToTimeTz(value, call.zone); });
  add("tusk_timetz", [](Call& call, Time value, TimestampTz now) { return times::ToTimeTz(value, call.zone, now); });
  add("tusk_interval", [](Call&, Time value) { return Interval{0, 0, value.micros}; });
  add("tusk_make_date", [](Call&, int32_t year, int32_t month, int32_t day) { return times::MakeDate(year, month, day); });
  add("tusk_make_time",
      [](Call&, int32_t hour, int32_t minute, double seconds) { return times::MakeTime(hour, minute, seconds); });
  // Each takes all fields at once, so that one NULL keeps the others from being checked.
  add("tusk_make_timestamp", [](Call&, int32_t year, int32_t month, int32_t day, int32_t hour, int32_t minute, double seconds) {
    return TimestampOfFields(year, month, day, hour, minute, seconds);
  });
  add("tusk_make_timestamptz",
      [](Call&, int32_t year, int32_t month, int32_t day, int32_t hour, int32_t minute, double seconds, string_view zone) {
        const Timestamp local = ValueOrRaise(TimestampOfFields(year, month, day, hour, minute, seconds));
        return times::ToTimestampTz(local, ValueOrRaise(times::ZoneOrOffsetNamed(zone)));
      });
  add("tusk_make_interval", [](Call&, int64_t months, int64_t days, int64_t minutes, double seconds) {
    return times::MakeInterval(months, days, minutes, seconds);
  });
  // Defaults and checks that earlier releases have stored may call this.
  add("tusk_timestamptz", [](Call&, Timestamp value, string_view zone) {
    return times::ToTimestampTz(value, ValueOrRaise(times::ZoneOrOffsetNamed(zone)));
  });
  add("tusk_to_timestamp", [](Call&, double seconds) { return times::FromEpochSeconds(seconds); });
  add("tusk_to_timestamp", [](Call& call, string_view text, string_view pattern) {
    return times::TimestampFromPattern(text, call.Pattern(pattern), call.zone);
  });
  add("tusk_to_date",
      [](Call& call, string_view text, string_view pattern) { return times::DateFromPattern(text, call.Pattern(pattern)); });
}

template <class T>
void AddXsd(Registry& add) {
  add("tusk_xsd", []([[maybe_unused]] Call& call, T value) {
    std::string text;
    if constexpr (std::is_same_v<T, TimestampTz>) {
      times::AppendXsd(value, call.zone, &text);
    } else {
      times::AppendXsd(value, &text);
    }
    return text;
  });
}

void AddOperators(Registry& add) {
  add("tusk_time_add", [](Call&, Date date, int64_t days) {
    return days == static_cast<int32_t>(days) ? times::AddDays(date, days) : times::OutOfRange("date");
  });
  add("tusk_time_add", [](Call&, Date date, Time time) { return times::Add(date, time); });
  add("tusk_time_add", [](Call&, Date date, TimeTz time) { return times::Add(date, time); });
  add("tusk_time_add", [](Call&, Time time, Interval span) { return times::AddMicros(time, span.micros); });
  add("tusk_time_add", [](Call&, TimeTz time, Interval span) {
    return TimeTz{times::AddMicros({time.micros}, span.micros).micros, time.offset_s};
  });
  add("tusk_time_add", [](Call&, Timestamp value, Interval span) { return times::Add(value, span); });
  add("tusk_time_add", [](Call& call, TimestampTz value, Interval span) { return times::Add(value, span, call.zone); });
  add("tusk_time_add", [](Call&, Interval a, Interval b) { return times::Add(a, b); });
  add("tusk_time_subtract", [](Call&, Interval span) { return times::Subtract(Interval(), span); });
  add("tusk_time_subtract", [](Call&, Interval a, Interval b) { return times::Subtract(a, b); });
  add("tusk_time_subtract", [](Call&, Date a, Date b) { return times::Subtract(a, b); });
  add("tusk_time_subtract", [](Call&, Time a, Time b) { return Interval{0, 0, a.micros - b.micros}; });
  add("tusk_time_subtract", [](Call&, Timestamp a, Timestamp b) { return times::Subtract(a, b); });
  add("tusk_time_subtract",
      [](Call&, TimestampTz a, TimestampTz b) { return times::Subtract(Timestamp{a.micros}, Timestamp{b.micros}); });
  add("tusk_time_multiply", [](Call&, Interval span, double factor) { return times::Multiply(span, factor); });
  add("tusk_time_divide", [](Call&, Interval span, double divisor) { return times::Divide(span, divisor); });
  add("tusk_justify_hours", [](Call&, Interval span) { return times::JustifyHours(span); });
  add("tusk_justify_days", [](Call&, Interval span) { return times::JustifyDays(span); });
  add("tusk_justify_interval", [](Call&, Interval span) { return times::JustifyInterval(span); });
  add("tusk_age", [](Call&, Timestamp a, Timestamp b) { return times::Age({a.micros}, {b.micros}, {}); });
  add("tusk_age", [](Call& call, TimestampTz a, TimestampTz b) { return times::Age(a, b, call.zone); });
  add("tusk_date_bin",
      [](Call&, Interval stride, Timestamp value, Timestamp origin) { return times::DateBin(stride, value, origin); });
  add("tusk_date_bin", [](Call&, Interval stride, TimestampTz value, TimestampTz origin) {
    return TimestampTz{ValueOrRaise(times::DateBin(stride, {value.micros}, {origin.micros})).micros};
  });
  add("tusk_date_trunc", [](Call& call, string_view unit, TimestampTz value, string_view zone) {
    return times::Truncate(call.Field(unit), value, call.Zone(zone));
  });
}

void AddAll(duckdb::DatabaseInstance& database) {
  Registry add(database);
  AddConversions(add);
  AddOperators(add);
  AddFields<Date>(add), AddFields<Time>(add), AddFields<TimeTz>(add);
  AddFields<Timestamp>(add), AddFields<TimestampTz>(add), AddFields<Interval>(add);
  AddAtTimeZone<string_view>(add), AddAtTimeZone<Interval>(add);
  AddXsd<Date>(add), AddXsd<Timestamp>(add), AddXsd<TimestampTz>(add);
  const ScalarFunctions functions(database);
  AddOverlaps<Time>(functions), AddOverlaps<TimeTz>(functions), AddOverlaps<Timestamp>(functions),
      AddOverlaps<TimestampTz>(functions);
  add(
      "tusk_time_series", [](Call&, Timestamp first, Timestamp last, Interval step) { return Series(first, last, step, {}); }, {},
      LogicalType::LIST(LogicalType::TIMESTAMP));
  add(
      "tusk_time_series",
      [](Call& call, TimestampTz first, TimestampTz last, Interval step) { return Series(first, last, step, call.zone); }, {},
      LogicalType::LIST(LogicalType::TIMESTAMP_TZ));
  add("tusk_statement_timestamp", [](Call& call) { return StatementTimeOf(call.client); },
      {.stability = duckdb::FunctionStability::CONSISTENT_WITHIN_QUERY});
  add("tusk_clock_timestamp", [](Call&) { return TimestampTz{duckdb::Timestamp::GetCurrentTimestamp().value}; },
      {.stability = duckdb::FunctionStability::VOLATILE});
}

}  // namespace
}  // namespace time_functions

void AddTimeFunctions(duckdb::DatabaseInstance& database) { time_functions::AddAll(database); }

}  // namespace tusk::sql::engine
