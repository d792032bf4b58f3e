// Turns the JSON of a value into PostgreSQL's text.

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/calendar.h"
#include "ingest/databases/debezium/field_type.h"
#include "ingest/databases/drivers/rows.h"

namespace tusk::databases::debezium {
namespace {

using text::JsonKind;

// Debezium's default placeholder, its Base64, and the UUID that is made from it for arrays of UUIDs.
constexpr std::string_view kPlaceholder = "__debezium_unavailable_value";
constexpr std::string_view kPlaceholderForms[] = {
    R"("__debezium_unavailable_value")", R"("X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ==")",
    R"("b68a35a7-17ad-35b3-af2a-ae46edb4545a")", R"("{\"__debezium_unavailable_value\":\"__debezium_unavailable_value\"}")"};
// Debezium 3.7 writes these for infinite dates. Infinite timestamps are at or beyond the constants of PostgreSQL's JDBC driver.
constexpr int64_t kInfiniteDays = 2146033979, kMinusInfiniteDays = -2147472691;
constexpr int64_t kInfiniteTime = 9223372036825200000, kMinusInfiniteTime = -9223372036832400000;
// From PostgreSQL's first day to the year 30,000, which is within the range of std::chrono::year.
constexpr int64_t kMinDays = -2'440'588, kMaxDays = 10'238'000;
constexpr size_t kMaxDecimalBytes = 1024;
constexpr int64_t kMaxDecimalScale = 16383;

Status UnexpectedValue(const text::JsonText& value, std::string_view wanted) {
  return InvalidArgument(std::string(value.text.substr(0, 40)) + " is not " + std::string(wanted));
}

Result<int64_t> IntegerOf(const text::JsonText& value) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(value.text.begin(), value.text.end(), number);
  if (error != std::errc() || end != value.text.end()) return UnexpectedValue(value, "an integer");
  return number;
}

Result<std::string> StringOf(const text::JsonText& value) {
  if (value.kind != JsonKind::kString) return UnexpectedValue(value, "a string");
  std::string buffer;
  TUSK_ASSIGN(const std::string_view content, text::JsonContent(value, &buffer));
  return std::string(content);
}

Result<std::string> BytesOf(const text::JsonText& value) {
  TUSK_ASSIGN(const std::string base64, StringOf(value));
  auto bytes = text::FromBase64(base64);
  if (!bytes) return UnexpectedValue(value, "Base64");
  return std::move(*bytes);
}

// The bytes are a big-endian integer in two's complement.
Result<std::string> DecimalText(const text::JsonText& value, int64_t scale) {
  // The converter's decimal.format=NUMERIC writes plain numbers.
  if (value.kind == JsonKind::kNumber) return std::string(value.text);
  TUSK_ASSIGN(const std::string bytes, BytesOf(value));
  if (bytes.empty() || bytes.size() > kMaxDecimalBytes || scale < -kMaxDecimalScale || scale > kMaxDecimalScale)
    return UnexpectedValue(value, "a decimal of a supported size");
  const bool is_negative = (bytes[0] & 0x80) != 0;
  // The least significant digit comes first.
  std::string digits;
  const auto multiply_and_add = [&digits](int factor, int carry) {
    for (size_t i = 0; i < digits.size() || carry > 0; ++i, carry /= 10) {
      if (i == digits.size()) digits += '0';
      carry += (digits[i] - '0') * factor;
      digits[i] = static_cast<char>('0' + carry % 10);
    }
  };
  for (const char byte : bytes) multiply_and_add(256, static_cast<uint8_t>(is_negative ? ~byte : byte));
  if (is_negative) multiply_and_add(1, 1);
  if (scale < 0 && !digits.empty()) digits.insert(0, static_cast<size_t>(-scale), '0');
  const auto decimals = static_cast<size_t>(std::max<int64_t>(scale, 0));
  digits.resize(std::max(digits.size(), decimals + 1), '0');
  if (decimals > 0) digits.insert(decimals, ".");
  return (is_negative ? "-" : "") + std::string(digits.rbegin(), digits.rend());
}

Result<std::string> CalendarText(int64_t days, const std::string& time) {
  if (days < kMinDays || days > kMaxDays) return InvalidArgument("the day " + std::to_string(days) + " is out of range");
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
  const int year = static_cast<int>(date.year());
  char text[32];
  std::snprintf(text, sizeof text, "%04d-%02u-%02u", year > 0 ? year : 1 - year, static_cast<unsigned>(date.month()),
                static_cast<unsigned>(date.day()));
  return text + time + (year > 0 ? "" : " BC");
}

Result<std::string> TimeText(const FieldType& field, const text::JsonText& value) {
  TUSK_ASSIGN(int64_t micros, IntegerOf(value));
  const bool is_timestamp = field.encoding == FieldType::Encoding::kTimestamp;
  if (is_timestamp && (micros >= kInfiniteTime || micros <= kMinusInfiniteTime))
    return std::string(micros > 0 ? "infinity" : "-infinity");
  if (field.scale == 9 && micros % 1000 != 0) return UnexpectedValue(value, "a whole number of microseconds");
  if (field.scale == 9) micros /= 1000;
  const int64_t factor = field.scale == 3 ? 1000 : 1, limit = (is_timestamp ? kMaxDays : 1000) * text::kDayMicros / factor;
  if (micros > limit || micros < -limit) return UnexpectedValue(value, "a time within the supported range");
  micros *= factor;
  if (!is_timestamp) return (micros < 0 ? "-" : "") + text::FormatTimeOfDay(std::abs(micros));
  const int64_t days = text::DayOf(micros);
  return CalendarText(days, " " + text::FormatTimeOfDay(micros - days * text::kDayMicros));
}

Result<std::string> ScalarText(const FieldType& field, const text::JsonText& value) {
  switch (field.encoding) {
    case FieldType::Encoding::kBoolean:
      if (value.kind != JsonKind::kBoolean) return UnexpectedValue(value, "a boolean");
      return std::string(value.text.substr(0, 1));
    case FieldType::Encoding::kNumber:
      if (value.kind == JsonKind::kNumber) return std::string(value.text);
      if (value.text == R"("NaN")" || value.text == R"("Infinity")" || value.text == R"("-Infinity")") return StringOf(value);
      return UnexpectedValue(value, "a number");
    case FieldType::Encoding::kString: return StringOf(value);
    case FieldType::Encoding::kBytes: {
      TUSK_ASSIGN(const std::string bytes, BytesOf(value));
      std::string hex;
      AppendByteaText(bytes, hex);
      return hex;
    }
    case FieldType::Encoding::kDecimal: return DecimalText(value, field.scale);
    case FieldType::Encoding::kScaledDecimal: {
      if (value.kind != JsonKind::kObject) return UnexpectedValue(value, "a decimal with its scale");
      const JsonObjectView parts(value);
      TUSK_ASSIGN(const int64_t scale, IntegerOf(parts.Get("scale")));
      return DecimalText(parts.Get("value"), scale);
    }
    case FieldType::Encoding::kDays: {
      TUSK_ASSIGN(const int64_t days, IntegerOf(value));
      if (days == kInfiniteDays || days == kMinusInfiniteDays) return std::string(days > 0 ? "infinity" : "-infinity");
      return CalendarText(days, "");
    }
    case FieldType::Encoding::kTime:
    case FieldType::Encoding::kTimestamp: return TimeText(field, value);
    case FieldType::Encoding::kZoned: break;
  }
  TUSK_ASSIGN(std::string zoned, StringOf(value));
  if (const size_t point = zoned.find('.'); point != zoned.npos) {
    const std::string decimals = zoned.substr(point + 1, zoned.find_first_not_of("0123456789", point + 1) - point - 1);
    if (decimals.find_first_not_of('0', 6) != decimals.npos) return UnexpectedValue(value, "a whole number of microseconds");
  }
  return zoned;
}

}  // namespace

bool IsUnavailableValue(const FieldType& field, const text::JsonText& value) {
  const auto is_placeholder = [&](const text::JsonText& one) {
    // The UUID is an ordinary value outside an array.
    return std::ranges::count(kPlaceholderForms, one.text) > 0 && (field.is_array || one.text != kPlaceholderForms[2]);
  };
  if (value.kind != JsonKind::kArray) return is_placeholder(value);
  std::vector<text::JsonMember> elements;
  if (!text::ParseJsonValue(value.text, &elements).ok()) return false;
  if (elements.size() == 1) return is_placeholder(elements[0].value);
  // An array of numbers has the placeholder's bytes.
  return std::ranges::equal(elements, kPlaceholder, [](const text::JsonMember& element, char byte) {
    return element.value.text == std::to_string(int{byte});
  });
}

Result<std::string> FieldText(const FieldType& field, const text::JsonText& value) {
  if (!field.is_array) return ScalarText(field, value);
  std::vector<text::JsonMember> elements;
  if (value.kind != JsonKind::kArray || !text::ParseJsonValue(value.text, &elements).ok())
    return UnexpectedValue(value, "an array");
  std::string array = "{";
  for (const text::JsonMember& element : elements) {
    if (array.size() > 1) array += ',';
    if (element.value.kind == JsonKind::kNull) {
      array += "NULL";
      continue;
    }
    TUSK_ASSIGN(const std::string content, ScalarText(field, element.value));
    array += '"';
    for (const char c : content) array.append(c == '"' || c == '\\' ? 1 : 0, '\\').push_back(c);
    array += '"';
  }
  return array + "}";
}

}  // namespace tusk::databases::debezium
