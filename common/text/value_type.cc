#include "common/text/value_type.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/text/calendar.h"
#include "common/text/date.h"
#include "common/text/number.h"
#include "common/text/scanner.h"

namespace tusk::text {
namespace {

// Every integer of 15 digits is a double, and programs write a double with at most 17.
constexpr size_t kExactDoubleDigits = 15, kWrittenDoubleDigits = 17, kMinTelephoneDigits = 7;

bool IsNumericType(ValueType type) { return type >= ValueType::kInteger && type <= ValueType::kNumeric; }

bool TakeTimeOfDay(Scanner& in) {
  const int64_t hour = in.TakeNumber(1, 2), minute = in.Take(':') ? in.TakeNumber(2, 2) : Scanner::kMissing;
  const int64_t second = in.Take(':') ? in.TakeNumber(2, 2) : 0, micros = in.Take('.') ? in.TakeFractionMicros() : 0;
  const bool is_twelve_hours = in.Take(" AM") || in.Take(" PM") || in.Take(" am") || in.Take(" pm");
  return MicrosOfDay(hour, minute, second, micros) && (!is_twelve_hours || hour <= 12);
}

// `rest` follows a date.
ValueType TypeAfterDate(std::string_view rest) {
  if (rest.empty()) return ValueType::kDate;
  Scanner in(rest);
  if (!(in.Take(' ') || in.Take('T')) || !TakeTimeOfDay(in)) return ValueType::kText;
  if (in.AtEnd()) return ValueType::kTimestamp;
  in.Take(' ');
  if (!in.Take('Z') && !in.Take("UTC")) {
    if (!(in.Take('+') || in.Take('-')) || in.TakeNumber(2, 2) < 0) return ValueType::kText;
    while (in.Take(':') || in.AtDigit()) {
      if (in.TakeNumber(2, 2) < 0) return ValueType::kText;
    }
  }
  return in.AtEnd() ? ValueType::kTimestampTz : ValueType::kText;
}

ValueType TypeOfIsoDate(std::string_view value) {
  Scanner in(value);
  const int64_t year = in.TakeNumber(4, 4), month = in.Take('-') ? in.TakeNumber(1, 2) : Scanner::kMissing;
  const int64_t day = in.Take('-') ? in.TakeNumber(1, 2) : Scanner::kMissing;
  return year > 0 && DaysFromCivil(year, month, day) ? TypeAfterDate(in.rest()) : ValueType::kText;
}

ValueType TypeOfTemporal(std::string_view value) {
  if (const ValueType iso = TypeOfIsoDate(value); iso != ValueType::kText) return iso;
  if (const auto date = ParseNumericDate(value)) return TypeAfterDate(date->time);
  if (const auto iso = NormalizeUnambiguousDate(value)) return TypeOfIsoDate(*iso);
  // 1.2.30 is more likely a version than a date.
  const size_t date_bytes = std::min(value.find(' '), value.size());
  if (HasTwoDigitYear(value) && (date_bytes == 8 || value.find('/') != value.npos))
    return TypeAfterDate(value.substr(date_bytes));
  Scanner in(value);
  return std::ranges::count(value, ':') == 2 && TakeTimeOfDay(in) && in.AtEnd() ? ValueType::kTime : ValueType::kText;
}

ValueType TypeOfDigits(const DecimalNumber& number, bool has_exponent) {
  if (number.fraction.empty() && !has_exponent) {
    if (number.integer.size() <= kExactDoubleDigits) return ValueType::kInteger;
    const std::string digits = number.ToString();
    int64_t parsed = 0;
    const bool fits = std::from_chars(digits.data(), digits.data() + digits.size(), parsed).ec == std::errc();
    return fits ? ValueType::kLongInteger : ValueType::kNumeric;
  }
  const size_t significant = number.integer == "0" ? Trim(number.fraction, "0").size()
                                                   : number.integer.size() + (number.fraction.find_last_not_of('0') + 1);
  return significant <= kWrittenDoubleDigits ? ValueType::kFloat : ValueType::kNumeric;
}

std::optional<TypeEvidence> TypeOfNumber(std::string_view value, DecimalMark mark) {
  const std::string_view digits = WithoutExponent(value);
  auto number = ParseDecimalNumber(digits, mark == DecimalMark::kComma ? ',' : '.');
  if (!number) number = ParseDecimalNumber(digits, mark == DecimalMark::kComma ? '.' : ',');
  if (!number) return std::nullopt;
  if (number->integer.size() > 1 && number->integer[0] == '0') return TypeEvidence{ValueType::kText, true};
  const bool has_exponent = digits.size() < value.size();
  const bool may_be_telephone = value[0] == '+' && number->integer.size() >= kMinTelephoneDigits;
  const bool may_be_code = may_be_telephone || !number->has_plain_sign || number->group_separator == " " ||
                           (number->group_separator == "." && std::ranges::count(value, '.') == 3) ||
                           (has_exponent && IsDigit(value[digits.size() + 1]));
  const bool is_certain = !number->fraction.empty() || !may_be_code;
  const bool is_quantity = is_certain && (!number->fraction.empty() || number->negative || value[0] == '+');
  return TypeEvidence{TypeOfDigits(*number, has_exponent), is_certain, may_be_telephone, is_quantity};
}

// Recognizes the most common numbers without allocating. Returns kNull for all other values.
ValueType TypeOfShortNumber(std::string_view value, DecimalMark mark) {
  if (value.starts_with('-')) value.remove_prefix(1);
  Scanner in(value);
  const std::string_view integer = in.TakeDigits();
  if (integer.empty() || value.size() > kExactDoubleDigits || (integer.size() > 1 && integer[0] == '0')) return ValueType::kNull;
  if (in.AtEnd()) return ValueType::kInteger;
  return mark != DecimalMark::kComma && in.Take('.') && !in.TakeDigits().empty() && in.AtEnd() ? ValueType::kFloat
                                                                                               : ValueType::kNull;
}

}  // namespace

ValueType Widen(ValueType a, ValueType b) {
  const ValueType low = std::min(a, b), high = std::max(a, b);
  if (low == ValueType::kNull || low == high) return high;
  if (low == ValueType::kLongInteger && high == ValueType::kFloat) return ValueType::kNumeric;
  if (IsNumericType(low) && IsNumericType(high)) return high;
  return low == ValueType::kDate && high == ValueType::kTimestamp ? high : ValueType::kText;
}

TypeEvidence TypeOfValue(std::string_view value, Spelling spelling) {
  if (value.empty()) return {};
  if (const ValueType type = TypeOfShortNumber(value, spelling.decimal_mark); type != ValueType::kNull)
    return {.type = type, .is_certain = true, .is_quantity = value[0] == '-' || type == ValueType::kFloat};
  if (const ValueType type = TypeOfIsoDate(value); type != ValueType::kText) return {type, true};
  if (EqualsIgnoreCase(value, "true") || EqualsIgnoreCase(value, "false")) return {ValueType::kBoolean, true};
  const std::string_view magnitude = value.substr(value[0] == '-' ? 1 : 0);
  if (EqualsIgnoreCase(value, "nan") || EqualsIgnoreCase(magnitude, "inf") || EqualsIgnoreCase(magnitude, "infinity"))
    return {ValueType::kFloat, false};
  if (magnitude.size() > 1 && magnitude[0] == '.' && magnitude.size() <= kWrittenDoubleDigits &&
      std::ranges::all_of(magnitude.substr(1), IsDigit))
    return {ValueType::kFloat, false};
  if (const auto number = TypeOfNumber(value, spelling.decimal_mark)) return *number;
  return {TypeOfTemporal(value), true};
}

bool FitsInferredType(std::string_view value, Spelling spelling, ValueType column) {
  const TypeEvidence found = TypeOfValue(value, spelling);
  if (column != ValueType::kLongInteger && column != ValueType::kInteger) return Widen(column, found.type) == column;
  if (found.may_be_telephone && spelling.is_unsigned) return false;
  return Widen(ValueType::kLongInteger, found.type) == ValueType::kLongInteger;
}

}  // namespace tusk::text
