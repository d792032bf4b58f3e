#include "sqlgateway/execution/engine/functions/hive_functions.h"

#include <zlib.h>

#include <cmath>
#include <map>
#include <tuple>

#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "common/java/date_pattern.h"
#include "common/java/float_text.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/language/hive/date_functions.h"
#include "sqlgateway/language/hive/json_path.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/language/hive/string_functions.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/values/times/zone_database.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace hive_functions {
namespace {

using Id = duckdb::LogicalTypeId;
using std::string_view;
using OptionalText = std::optional<std::string>;

// Times beyond this, about 250,000 years from now, could overflow.
constexpr int64_t kMaxMicros = 8'000'000'000'000'000'000;

int64_t CheckedMicros(int64_t micros) {
  if (micros > kMaxMicros || micros < -kMaxMicros) Raise(sqlstate::kDatetimeOutOfRange, "timestamp out of range");
  return micros;
}

// Every argument becomes a decimal of 38 digits with its own scale.
void ResolveWideDecimals(duckdb::ResolveScalarFunctionTypesInput& input) {
  auto& arguments = input.GetBoundFunction().GetArguments();
  for (size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i].id() != Id::DECIMAL) continue;
    const duckdb::LogicalType& given = input.GetArguments()[i]->GetReturnType();
    arguments[i] = duckdb::LogicalType::DECIMAL(38, given.id() == Id::DECIMAL ? duckdb::DecimalType::GetScale(given) : 0);
  }
  if (arguments.size() > 2) input.GetBoundFunction().SetReturnType(arguments[2]);
}

types::Numeric NumericOf(duckdb::hugeint_t value, const duckdb::Vector& vector) {
  return types::Numeric(static_cast<types::Int128>(static_cast<types::Uint128>(value.upper) << 64 | value.lower),
                        duckdb::DecimalType::GetScale(vector.GetType()));
}

void AddDecimals(ScalarFunctions& functions) {
  // The third argument has the type of the result.
  const auto compute = [](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    const int scale = duckdb::DecimalType::GetScale(out.GetType());
    MapRows(in, out, [&](duckdb::hugeint_t a, duckdb::hugeint_t b, duckdb::hugeint_t, string_view operation) {
      const auto result = hive::ComputeDecimal(NumericOf(a, in.data[0]), operation.size() == 1 ? operation[0] : '/',
                                               NumericOf(b, in.data[1]), scale);
      return result ? std::optional(duckdb::hugeint_t(static_cast<int64_t>(*result >> 64), static_cast<uint64_t>(*result)))
                    : std::nullopt;
    });
  };
  functions.Add("hive_decimal", {Id::DECIMAL, Id::DECIMAL, Id::DECIMAL, Id::VARCHAR}, Id::DECIMAL, compute,
                {.resolve = ResolveWideDecimals});
  const auto write = [](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    MapRows(in, out, [&in](duckdb::hugeint_t value) { return types::NumericToText(NumericOf(value, in.data[0])); });
  };
  functions.Add("hive_decimal_text", {Id::DECIMAL}, Id::VARCHAR, write, {.resolve = ResolveWideDecimals});
  functions.AddStrict("hive_round_text", {Id::VARCHAR, Id::BIGINT, Id::VARCHAR}, Id::VARCHAR,
                      [](string_view text, int64_t digits, string_view function) -> OptionalText {
                        const auto number = hive::ParseDecimal(text);
                        if (!number || number->Exponent() > types::kInt128Digits) return std::nullopt;
                        return types::NumericToText(hive::RoundDecimal(*number, digits, function));
                      });
}

void AddNumbers(ScalarFunctions& functions) {
  functions.AddStrict("hive_text", {Id::DOUBLE}, Id::VARCHAR, java::FloatText<double>);
  functions.AddStrict("hive_text", {Id::FLOAT}, Id::VARCHAR, java::FloatText<float>);
  functions.AddStrict("hive_parse_integer", {Id::VARCHAR}, Id::BIGINT, hive::ParseInteger);
  functions.AddStrict("hive_parse_double", {Id::VARCHAR}, Id::DOUBLE, hive::ParseDouble);
  functions.AddStrict("hive_wrap", {Id::BIGINT, Id::BIGINT}, Id::BIGINT, hive::WrapInteger);
  functions.AddStrict("hive_truncate", {Id::DOUBLE, Id::BIGINT}, Id::BIGINT, hive::TruncateDouble);
  functions.AddStrict("hive_shift", {Id::BIGINT, Id::BIGINT, Id::BIGINT, Id::BOOLEAN}, Id::BIGINT, hive::ShiftInteger);
  functions.AddStrict("hive_round", {Id::DOUBLE, Id::BIGINT, Id::VARCHAR}, Id::DOUBLE, hive::RoundDouble);
  functions.AddStrict("hive_math", {Id::VARCHAR, Id::DOUBLE}, Id::DOUBLE, hive::ApplyMathFunction);
  functions.AddStrict("hive_power", {Id::DOUBLE, Id::DOUBLE}, Id::DOUBLE,
                      [](double base, double power) { return std::pow(base, power); });
  functions.AddStrict("hive_conv", {Id::VARCHAR, Id::BIGINT, Id::BIGINT}, Id::VARCHAR, hive::ConvertBase);
  functions.AddStrict("hive_format_number", {Id::DOUBLE, Id::BIGINT}, Id::VARCHAR,
                      [](double value, int64_t digits) { return hive::FormatNumber(value, digits); });
  functions.AddStrict("hive_format_number", {Id::VARCHAR, Id::BIGINT}, Id::VARCHAR,
                      [](string_view value, int64_t digits) { return hive::FormatNumber(value, digits); });
}

void AddStrings(ScalarFunctions& functions) {
  functions.AddStrict("hive_substr", {Id::VARCHAR, Id::BIGINT, Id::BIGINT}, Id::VARCHAR, hive::Substring);
  functions.AddStrict("hive_substring_index", {Id::VARCHAR, Id::VARCHAR, Id::BIGINT}, Id::VARCHAR, hive::SubstringIndex);
  functions.AddStrict("hive_locate", {Id::VARCHAR, Id::VARCHAR, Id::BIGINT}, Id::BIGINT, hive::Locate);
  functions.AddStrict("hive_find_in_set", {Id::VARCHAR, Id::VARCHAR}, Id::BIGINT, hive::FindInSet);
  functions.AddStrict("hive_levenshtein", {Id::VARCHAR, Id::VARCHAR}, Id::BIGINT, hive::EditDistance);
  functions.AddStrict("hive_reverse", {Id::VARCHAR}, Id::VARCHAR, hive::ReverseCharacters);
  functions.AddStrict("hive_initcap", {Id::VARCHAR}, Id::VARCHAR, hive::CapitalizeWords);
  functions.AddStrict("hive_replace", {Id::VARCHAR, Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR, hive::ReplaceText);
  functions.AddStrict("hive_like_pattern", {Id::VARCHAR}, Id::VARCHAR, hive::StandardLikePattern);
  functions.AddStrict("hive_url_part", {Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR, hive::UrlPart);
  functions.AddStrict("hive_field", {Id::VARCHAR, Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR, hive::DelimitedField);
  functions.AddStrict("hive_json_path", {Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR, hive::JsonAtPath);
  functions.AddStrict("hive_json_member", {Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR, hive::JsonMember);
  functions.AddStrict("hive_ascii", {Id::VARCHAR}, Id::BIGINT,
                      [](string_view text) -> int64_t { return text.empty() ? 0 : static_cast<int8_t>(text[0]); });
  functions.AddStrict("hive_crc32", {Id::BLOB}, Id::BIGINT, [](string_view bytes) {
    return static_cast<int64_t>(::crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
  });
  functions.AddStrict("hive_rlike", {Id::VARCHAR, Id::VARCHAR}, Id::BOOLEAN, [](string_view text, string_view pattern) {
    return !pattern.empty() && ValueOrRaise(ValueOrRaise(hive::Regex::Of(pattern))->Finds(text));
  });
  functions.AddStrict("hive_regexp_extract", {Id::VARCHAR, Id::VARCHAR, Id::BIGINT}, Id::VARCHAR,
                      [](string_view text, string_view pattern, int64_t group) {
                        return ValueOrRaise(hive::Regex::Of(pattern))->Extract(text, group);
                      });
  functions.AddStrict("hive_regexp_replace", {Id::VARCHAR, Id::VARCHAR, Id::VARCHAR}, Id::VARCHAR,
                      [](string_view text, string_view pattern, string_view replacement) {
                        return ValueOrRaise(hive::Regex::Of(pattern))->Replace(text, replacement);
                      });
}

// Hive takes a name that it does not know for UTC. Here that is an error.
times::ZoneReference JavaZone(string_view name) {
  constexpr std::pair<string_view, string_view> kShortNames[] = {{"PST", "America/Los_Angeles"},
                                                                 {"CST", "America/Chicago"},
                                                                 {"IST", "Asia/Kolkata"},
                                                                 {"JST", "Asia/Tokyo"},
                                                                 {"CTT", "Asia/Shanghai"}};
  for (const auto& [short_name, full_name] : kShortNames) {
    if (name == short_name) name = full_name;
  }
  times::ZonePtr zone;
  if (name.starts_with("GMT+") || name.starts_with("GMT-")) {
    std::string digits(name.substr(4));
    std::erase(digits, ':');
    const int64_t number = hive::ParseInteger(digits).value_or(-1), hhmm = digits.size() <= 2 ? number * 100 : number;
    if (hhmm >= 0 && hhmm < 2400 && hhmm % 100 < 60)
      zone = times::Zone::Fixed(static_cast<int32_t>((hhmm / 100 * 60 + hhmm % 100) * (name[3] == '-' ? -60 : 60)));
  } else if (name.find('/') != name.npos || name.find_first_of("+-") == name.npos) {
    zone = times::FindZone(name);
  }
  if (!zone) Raise(times::UnknownZone(name));
  return {std::move(zone)};
}

// Converts a local time from one zone to another. An empty name stands for the session's zone.
void MoveTime(duckdb::DataChunk& in, duckdb::ExpressionState& state, duckdb::Vector& out) {
  std::map<std::string, times::ZoneReference, std::less<>> zones{{"", TimeSettingsOf(&state.GetContext()).zone}};
  const auto zone = [&zones](string_view name) -> const times::ZoneReference& {
    const auto found = zones.find(name);
    return found != zones.end() ? found->second : zones.emplace(name, JavaZone(name)).first->second;
  };
  MapRows(in, out, [&zone](int64_t micros, string_view from, string_view to) {
    const int64_t local_s = CheckedMicros(micros) / text::kSecondMicros - (micros % text::kSecondMicros < 0 ? 1 : 0);
    // Java takes a time that occurs twice for its first occurrence.
    int64_t offset_s = zone(from).OffsetAt(local_s - 86'400);
    if (zone(from).OffsetAt(local_s - offset_s) != offset_s) offset_s = zone(from).OffsetOfLocal(local_s);
    return micros + (zone(to).OffsetAt(local_s - offset_s) - offset_s) * text::kSecondMicros;
  });
}

const java::DatePattern& KeptPattern(string_view pattern, bool is_simple, bool for_parsing) {
  thread_local std::tuple<std::string, bool, bool> key;
  thread_local std::optional<java::DatePattern> compiled;
  if (!compiled || key != std::tie(pattern, is_simple, for_parsing)) {
    const auto date_dialect = is_simple ? java::DateDialect::kSimpleDateFormat : java::DateDialect::kDateTimeFormatter;
    compiled = ValueOrRaise(java::DatePattern::Compile(pattern, date_dialect, for_parsing));
    key = {std::string(pattern), is_simple, for_parsing};
  }
  return *compiled;
}

OptionalText DateText(std::optional<int64_t> days) {
  if (!days) return std::nullopt;
  if (std::abs(*days) > kMaxMicros / text::kDayMicros) Raise(sqlstate::kDatetimeOutOfRange, "date out of range");
  return KeptPattern("yyyy-MM-dd", false, false).Format(*days * text::kDayMicros, 0);
}

// A time is passed as microseconds since 1970.
void AddTimes(ScalarFunctions& functions) {
  functions.AddStrict("hive_parse_timestamp", {Id::VARCHAR}, Id::BIGINT, hive::ParseTimestamp);
  functions.AddStrict("hive_parse_time", {Id::VARCHAR}, Id::BIGINT, hive::ParseTimeOrTimestamp);
  functions.AddStrict("hive_parse_datetime", {Id::VARCHAR}, Id::BIGINT, hive::ParseCompleteTimestamp);
  functions.AddStrict(
      "hive_parse_pattern", {Id::VARCHAR, Id::VARCHAR, Id::BOOLEAN}, Id::BIGINT,
      [](string_view text, string_view pattern, bool is_simple) { return KeptPattern(pattern, is_simple, true).Parse(text); });
  functions.AddStrict(
      "hive_format_pattern", {Id::BIGINT, Id::BIGINT, Id::VARCHAR, Id::BOOLEAN}, Id::VARCHAR,
      [](int64_t micros, int64_t offset_micros, string_view pattern, bool is_simple) {
        return KeptPattern(pattern, is_simple, false).Format(CheckedMicros(micros), offset_micros / text::kSecondMicros);
      });
  functions.AddStrict("hive_add_months", {Id::BIGINT, Id::INTEGER}, Id::VARCHAR,
                      [](int64_t micros, int32_t months) { return DateText(hive::AddMonths(text::DayOf(micros), months)); });
  functions.AddStrict("hive_next_day", {Id::BIGINT, Id::VARCHAR}, Id::VARCHAR,
                      [](int64_t micros, string_view name) { return DateText(hive::NextWeekday(text::DayOf(micros), name)); });
  functions.AddStrict("hive_trunc", {Id::BIGINT, Id::VARCHAR}, Id::VARCHAR,
                      [](int64_t micros, string_view unit) { return DateText(hive::TruncateDate(text::DayOf(micros), unit)); });
  functions.AddStrict("hive_months_between", {Id::BIGINT, Id::BIGINT}, Id::DOUBLE, hive::MonthsBetween);
  functions.Add("hive_move_time", {Id::BIGINT, Id::VARCHAR, Id::VARCHAR}, Id::BIGINT, MoveTime);
}

void AddAll(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  AddDecimals(functions);
  AddNumbers(functions);
  AddStrings(functions);
  AddTimes(functions);
}

}  // namespace
}  // namespace hive_functions

void AddHiveFunctions(duckdb::DatabaseInstance& database) { hive_functions::AddAll(database); }

}  // namespace tusk::sql::engine
