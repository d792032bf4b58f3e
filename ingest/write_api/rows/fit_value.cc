#include "ingest/write_api/rows/fit_value.h"

#include <cfloat>
#include <charconv>
#include <cmath>

#include "common/base/json_text.h"
#include "common/base/utf8.h"
#include "common/text/base64.h"
#include "common/text/calendar.h"
#include "ingest/write_api/rows/civil_time.h"
#include "ingest/write_api/rows/decimal.h"
#include "ingest/write_api/rows/json_value.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/types/uuid_text.h"

namespace tusk::sql::ingest {
namespace {

using Kind = Column::Kind;
using Type = Scalar::Type;
using Misfit = std::optional<std::string>;  // what the column takes instead

constexpr int64_t kDaysBack = 5 * 365 + 2, kDaysAhead = 366;  // of a time that divides the table
constexpr int64_t kLargestNumericScale = 16383;               // PostgreSQL's
constexpr size_t kLongestFolderName = 255, kLongestShown = 60, kLongestInterval = 256;
constexpr int64_t kMaxMonths = 120'000, kMaxDays = 3'660'000, kMaxMicros = kMaxDays * text::kDayMicros;  // of an interval

template <class Number>
std::string ShortestText(Number number) {
  char text[32];
  return {text, std::to_chars(text, std::end(text), number).ptr};
}

// Of a value that a number's column takes.
std::string NumberText(const Column& column, const Scalar& value) {
  switch (value.type) {
    case Type::kUnsigned: return std::to_string(static_cast<uint64_t>(value.integer));
    case Type::kFloat: return ShortestText(static_cast<float>(value.real));
    case Type::kDouble: return ShortestText(value.real);
    case Type::kBytes: return value.text.size() > kMaxDecimalBytes ? "" : DecimalText(value.text, column.big_numeric ? 38 : 9);
    case Type::kText:
    case Type::kNumber: return std::string(value.text);
    default: return std::to_string(value.integer);
  }
}

bool IsText(const Scalar& value) { return value.type == Type::kText || value.type == Type::kNumber; }

std::optional<int64_t> WholeNumber(const Scalar& value) {
  if (!IsText(value)) return value.type == Type::kUnsigned && value.integer < 0 ? std::nullopt : std::optional(value.integer);
  const auto number = ParseDecimal(value.text, 19, 0);
  if (!number || number->rounded || number->unscaled < INT64_MIN || number->unscaled > INT64_MAX) return std::nullopt;
  return static_cast<int64_t>(number->unscaled);
}

Misfit FitBool(const Scalar& value, rowlog::Packer& out) {
  if (!IsText(value)) return out.Integer(value.integer != 0), Misfit();
  const std::optional<bool> word = rowlog::ParseSwitch(std::string(value.text));
  if (!word) return "true or false";
  return out.Integer(*word), Misfit();
}

Misfit FitInteger(const Column& column, const Scalar& value, rowlog::Packer& out) {
  const int64_t most = INT64_MAX >> (64 - column.bits);
  const auto number = WholeNumber(value);
  if (!number || *number > most || *number < -most - 1)
    return "whole numbers from " + std::to_string(-most - 1) + " to " + std::to_string(most);
  return out.Integer(*number), Misfit();
}

Misfit FitReal(const Column& column, const Scalar& value, rowlog::Packer& out) {
  double number = value.type == Type::kSigned     ? static_cast<double>(value.integer)
                  : value.type == Type::kUnsigned ? static_cast<double>(static_cast<uint64_t>(value.integer))
                                                  : value.real;
  if (IsText(value)) {
    const auto [end, error] = std::from_chars(value.text.begin() + value.text.starts_with('+'), value.text.end(), number);
    if (error != std::errc() || end != value.text.end()) return "numbers";
  }
  if (column.bits == 32 && std::isfinite(number) && std::isinf(static_cast<float>(number)))
    return "numbers up to " + ShortestText(FLT_MAX);
  return out.Real(number), Misfit();
}

Misfit FitDecimal(const Column& column, const Scalar& value, rowlog::Packer& out) {
  const auto number = ParseDecimal(NumberText(column, value), column.precision, column.scale);
  if (!number) return "numbers of up to " + std::to_string(column.precision - column.scale) + " digits before the point";
  const bool is_exact = value.type != Type::kFloat && value.type != Type::kDouble;
  if (number->rounded && is_exact && column.is_bare_numeric)
    return "numbers of up to " + std::to_string(column.scale) + " decimals (declare it as numeric(p,s) to round them)";
  const int64_t scale = column.is_bare_numeric && is_exact ? std::max(number->padded_scale, value.scale) : 0;
  if (scale > kLargestNumericScale) return "numbers of up to " + std::to_string(column.scale) + " decimals";
  if (scale == 0) return out.Decimal(number->unscaled), Misfit();
  return out.ScaledDecimal(number->unscaled, static_cast<uint64_t>(scale)), Misfit();
}

Misfit FitText(const Column& column, const Scalar& value, rowlog::Packer& out) {
  const std::string_view text = value.type != Type::kBool ? value.text : value.integer != 0 ? "true" : "false";
  if (value.type == Type::kEnum && text.empty()) return "values of the enumeration that have a name";
  if (column.kind == Kind::kText && !IsUtf8(text)) return "UTF-8";
  if (column.max_characters > 0 && text.size() > column.max_characters) {
    const auto count = static_cast<size_t>(std::ranges::count_if(text, [](char c) { return (c & 0xC0) != 0x80; }));
    if (count > column.max_characters)
      return "at most " + std::to_string(column.max_characters) + " characters, not " + std::to_string(count);
  }
  if (column.divides) {
    // As %2F; of bytes as %5Cx2F.
    const auto escaped = [](std::string_view name, size_t more) {
      return name.size() + more * std::ranges::count_if(name, [](unsigned char c) { return std::isalnum(c) == 0; });
    };
    if (text == "__HIVE_DEFAULT_PARTITION__" ||
        escaped(column.name, 2) + 1 + escaped(text, column.kind == Kind::kBytes ? 5 : 2) > kLongestFolderName)
      return "what fits into the name of a folder, as it divides the table";
    if (text.empty() && column.required) return "no empty text, which is NULL in a column that divides the table";
  }
  return out.Text(text), Misfit();
}

// Logs count time in seconds, milliseconds, microseconds or nanoseconds; after 1973 the size of the number tells which.
std::optional<int64_t> MicrosOfNumber(std::string_view text) {
  const auto whole = ParseDecimal(text, 19, 0);
  if (!whole) return std::nullopt;
  int scale = 6;
  for (__int128 size = whole->unscaled < 0 ? -whole->unscaled : whole->unscaled; size >= 100'000'000'000; size /= 1000)
    scale -= 3;
  const auto micros = ParseDecimal(text, 18, scale);
  return micros ? std::optional(static_cast<int64_t>(micros->unscaled)) : std::nullopt;
}

// In days for a date, else in microseconds.
std::optional<int64_t> Since1970(const Column& column, const Scalar& value) {
  if (column.kind == Kind::kDate) return value.type == Type::kText ? ParseDate(value.text) : WholeNumber(value);
  if (value.type == Type::kText) return ParseDatetime(value.text, column.kind == Kind::kTimestamp);
  if (value.type == Type::kNumber) return MicrosOfNumber(value.text);
  return column.kind == Kind::kDatetime && value.type != Type::kInstant ? UnpackDatetime(value.integer) : WholeNumber(value);
}

std::optional<int64_t> DayIn(const Column& column, std::optional<int64_t> since_1970) {
  if (!since_1970) return std::nullopt;
  const int64_t day = column.kind == Kind::kDate ? *since_1970 : text::DayOf(*since_1970);
  return day < kFirstDay || day > kLastDay ? std::nullopt : std::optional(day);
}

Misfit FitDay(const Column& column, const Scalar& value, int64_t today, rowlog::Packer& out) {
  const auto since_1970 = Since1970(column, value), day = DayIn(column, since_1970);
  if (!day)
    return std::string("the years 1 to 9999, as a text such as 2026-01-31") + (column.kind == Kind::kDate ? "" : " 23:59:59");
  if (column.divides && (*day < today - kDaysBack || *day > today + kDaysAhead)) {
    return "days from 5 years back to 1 year ahead, as it divides the table: " + text::FormatDate(today - kDaysBack) + " to " +
           text::FormatDate(today + kDaysAhead) + ", not " + text::FormatDate(*day);
  }
  return out.Integer(*since_1970), Misfit();
}

std::optional<int64_t> SinceMidnight(const Scalar& value) {
  if (IsText(value)) return ParseTime(value.text);
  if (value.type != Type::kDuration) return UnpackTime(value.integer);
  return value.integer < 0 || value.integer >= text::kDayMicros ? std::nullopt : std::optional(value.integer);
}

Misfit FitTime(const Scalar& value, rowlog::Packer& out) {
  const auto micros = SinceMidnight(value);
  if (!micros) return "times from 00:00:00 to 23:59:59.999999";
  return out.Text(text::FormatTimeOfDay(*micros)), Misfit();
}

Misfit FitInterval(const Scalar& value, rowlog::Packer& out) {
  std::optional<sql::times::Interval> parts;
  if (!IsText(value)) {
    parts = sql::times::Interval{.micros = value.integer};
  } else if (value.text.size() <= kLongestInterval) {
    if (const auto parsed = sql::times::ParseInterval(value.text); parsed.ok()) parts = *parsed;
  }
  const auto within = [](int64_t part, int64_t most) { return part >= -most && part <= most; };
  if (!parts || !within(parts->months, kMaxMonths) || !within(parts->days, kMaxDays) || !within(parts->micros, kMaxMicros))
    return "up to 10,000 years, as a text such as 1-2 3 4:05:06 or P1Y2M3DT4H";
  out.Text(std::to_string(parts->months) + " months " + std::to_string(parts->days) + " days " + std::to_string(parts->micros) +
           " microseconds");
  return {};
}

Misfit FitUuid(const Column& column, const Scalar& value, rowlog::Packer& out) {
  std::string digits(value.text);
  std::erase(digits, '-');
  const Result<sql::types::Uuid> uuid = sql::types::ParseUuid(digits);
  if (!uuid.ok()) return "32 hexadecimal digits";
  // The keys of a map are compared in this form.
  std::string canonical;
  sql::types::AppendUuid(*uuid, &canonical);
  return FitText(column, {.text = canonical}, out);
}

Misfit Fit(const Column& column, const Scalar& value, int64_t today, rowlog::Packer& out) {
  if (!Takes(column, value.type)) return "values of another type";
  switch (column.kind) {
    case Kind::kBool: return FitBool(value, out);
    case Kind::kInteger: return FitInteger(column, value, out);
    case Kind::kReal: return FitReal(column, value, out);
    case Kind::kDecimal: return FitDecimal(column, value, out);
    case Kind::kDate:
    case Kind::kDatetime:
    case Kind::kTimestamp: return FitDay(column, value, today, out);
    case Kind::kTime: return FitTime(value, out);
    case Kind::kInterval: return FitInterval(value, out);
    case Kind::kUuid: return FitUuid(column, value, out);
    case Kind::kJson:
      if (const Status valid = value.type == Type::kBool ? OkStatus() : CheckJson(value.text); !valid.ok())
        return "JSON (" + valid.message() + ")";
      [[fallthrough]];
    default: return FitText(column, value, out);
  }
}

}  // namespace

bool Takes(const Column& column, Scalar::Type type) {
  if (column.is_nested()) return false;
  if (type == Type::kText || type == Type::kNumber) return true;
  const bool whole = type == Type::kSigned || type == Type::kUnsigned, real = type == Type::kFloat || type == Type::kDouble;
  switch (column.kind) {
    case Kind::kBool: return whole || type == Type::kBool;
    case Kind::kInteger: return whole || type == Type::kEnum;
    case Kind::kReal: return whole || real;
    case Kind::kDecimal: return whole || real || type == Type::kBytes;
    case Kind::kText: return type == Type::kEnum || type == Type::kBool;
    case Kind::kBytes: return type == Type::kBytes;
    case Kind::kDate: return whole;
    case Kind::kTime: return whole || type == Type::kDuration;
    case Kind::kDatetime:
    case Kind::kTimestamp: return whole || type == Type::kInstant;
    case Kind::kInterval: return type == Type::kDuration;
    case Kind::kJson: return type == Type::kBool;
    default: return false;
  }
}

std::optional<std::string> FitValue(const Column& column, const Scalar& value, int64_t today, rowlog::Packer& out) {
  const Misfit misfit = Fit(column, value, today, out);
  if (!misfit) return std::nullopt;
  Scalar beginning = value;
  beginning.text = value.text.substr(0, kLongestShown);
  std::string shown;
  AppendJson(column, beginning, &shown);
  return "The field " + column.path + " is " + column.TypeName() + " and takes " + *misfit + "; the row has " + shown +
         (value.text.size() > kLongestShown ? " and more." : ".");
}

void AppendJson(const Column& column, const Scalar& value, std::string* out) {
  const auto quoted = [out](std::string_view text) { AppendQuotedJson(text, out); };
  const bool is_day = column.kind == Kind::kDate || column.kind == Kind::kDatetime || column.kind == Kind::kTimestamp;
  if (column.kind == Kind::kBytes) return quoted(text::ToBase64(value.text));
  if (value.type == Type::kText) return quoted(value.text);
  if (value.type == Type::kBool) return void(*out += value.integer != 0 ? "true" : "false");
  if (value.type == Type::kEnum && column.kind == Kind::kText && !value.text.empty()) return quoted(value.text);
  if (const auto since_1970 = is_day ? Since1970(column, value) : std::nullopt; DayIn(column, since_1970))
    return quoted(column.kind == Kind::kDate ? text::FormatDate(*since_1970)
                                             : text::FormatDatetime(*since_1970) + (column.kind == Kind::kTimestamp ? "Z" : ""));
  if (const auto micros = column.kind == Kind::kTime ? SinceMidnight(value) : std::nullopt)
    return quoted(text::FormatTimeOfDay(*micros));
  const std::string number = NumberText(column, value);
  if (value.type == Type::kDuration) return quoted(number + " microseconds");
  // A number that is no time would be taken for one in another unit.
  if (is_day || number.empty() || !std::isfinite(value.real)) return quoted(number);
  *out += number;
}

}  // namespace tusk::sql::ingest
