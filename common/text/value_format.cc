#include "common/text/value_format.h"

#include "common/base/json_text.h"
#include "common/text/ascii.h"
#include "common/text/date.h"
#include "common/text/number.h"
#include "common/text/scanner.h"

namespace tusk::text {
namespace {

// The shape of nearly all numbers in files: an optional minus, digits, and at most one point between them.
enum class PlainNumber : uint8_t { kNo, kInteger, kFraction, kFractionOrThousands };

PlainNumber ScanPlainNumber(std::string_view value) {
  if (value.starts_with('-')) value.remove_prefix(1);
  size_t point = value.npos;
  for (size_t at = 0; at < value.size(); ++at) {
    if (IsDigit(value[at])) continue;
    if (value[at] != '.' || point != value.npos || at == 0 || at + 1 == value.size()) return PlainNumber::kNo;
    point = at;
  }
  if (point == value.npos) return value.empty() ? PlainNumber::kNo : PlainNumber::kInteger;
  return point <= 3 && value.size() == point + 4 && value[0] != '0' ? PlainNumber::kFractionOrThousands : PlainNumber::kFraction;
}

bool HasIsoDatePrefix(std::string_view text) {
  return text.size() >= 10 && text[4] == '-' && text[7] == '-' && IsDigit(text[0]) && IsDigit(text[3]) && IsDigit(text[9]);
}

// Whether the numbers before any time of day are a date without a century, as in 05-Jan-26, Jan 5, 26, 1/2/3 and 260105.
bool LacksCentury(std::string_view value) {
  constexpr std::string_view kDigits = "0123456789";
  size_t numbers = 0;
  for (size_t at = value.find_first_of(kDigits); at != value.npos && numbers < 3; at = value.find_first_of(kDigits, at)) {
    const size_t digits = Scanner(value.substr(at)).TakeDigits().size();
    at += digits;
    if (value.substr(at).starts_with(':')) break;
    if (digits > 2) return digits == 6 && numbers == 0;
    ++numbers;
  }
  return numbers >= 2;
}

// Rewrites a time such as 1:05 PM at the end of a date as 13:05, which every reader of timestamps knows.
std::string_view WithHoursOfDay(std::string_view value, std::string* buffer) {
  const bool is_pm = EndsWithIgnoreCase(value, "pm");
  if (!is_pm && !EndsWithIgnoreCase(value, "am")) return value;
  const size_t space = value.find(' ');
  if (space == value.npos) return value;
  Scanner time(TrimSpaces(value.substr(space, value.size() - space - 2)));
  const int64_t hour = time.TakeNumber(1, 2);
  if (hour < 1 || hour > 12 || !time.rest().starts_with(':') || !IsDigit(time.rest().back())) return value;
  const int64_t hour_of_day = hour % 12 + (is_pm ? 12 : 0);
  std::string rewritten(value.substr(0, space));
  rewritten.append(hour_of_day < 10 ? " 0" : " ").append(std::to_string(hour_of_day)).append(time.rest());
  return *buffer = std::move(rewritten);
}

Status SpellingError(std::string_view value, std::string_view problem, std::string_view advice) {
  return InvalidArgument(QuoteValue(value).append(" ").append(problem).append("; ").append(advice));
}

}  // namespace

std::string_view WithoutExponent(std::string_view number) {
  size_t end = number.size();
  while (end > 0 && IsDigit(number[end - 1])) --end;
  if (end == number.size()) return number;
  if (end > 0 && (number[end - 1] == '-' || number[end - 1] == '+')) --end;
  return end > 1 && ToLower(number[end - 1]) == 'e' ? number.substr(0, end - 1) : number;
}

DecimalMark ProvenDecimalMark(std::string_view value) {
  if (const PlainNumber plain = ScanPlainNumber(value); plain != PlainNumber::kNo)
    return plain == PlainNumber::kFraction ? DecimalMark::kPoint : DecimalMark::kUnknown;
  if (HasIsoDatePrefix(value)) return DecimalMark::kUnknown;
  value = WithoutExponent(value);
  const bool fits_point = ParseDecimalNumber(value, '.').has_value(), fits_comma = ParseDecimalNumber(value, ',').has_value();
  return fits_point == fits_comma ? DecimalMark::kUnknown : fits_point ? DecimalMark::kPoint : DecimalMark::kComma;
}

DateOrder ProvenDateOrder(std::string_view value) {
  const auto date = HasIsoDatePrefix(value) ? std::nullopt : ParseNumericDate(value);
  if (!date || date->CanBeDayFirst() == date->CanBeMonthFirst()) return DateOrder::kUnknown;
  return date->CanBeDayFirst() ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
}

Result<std::string_view> RespellNumber(std::string_view value, DecimalMark mark, const SpellingAdvice& advice,
                                       std::string* buffer) {
  const bool wants_point = mark == DecimalMark::kPoint || mark == DecimalMark::kAssumedPoint;
  const PlainNumber plain = ScanPlainNumber(value);
  if (plain == PlainNumber::kInteger || (plain != PlainNumber::kNo && wants_point)) return value;
  const std::string_view digits = WithoutExponent(value);
  const auto point = ParseDecimalNumber(digits, '.'), comma = ParseDecimalNumber(digits, ',');
  if (!point && !comma) return value;
  if (wants_point && !point) return SpellingError(value, "contradicts the decimal point of its column", advice.decimal_mark);
  if (mark == DecimalMark::kComma && !comma)
    return SpellingError(value, "contradicts the decimal comma of its column", advice.decimal_mark);
  const bool is_open = mark == DecimalMark::kUnknown || (mark == DecimalMark::kAssumedPoint && digits.find(',') != digits.npos);
  if (is_open && point && comma && point->ToString() != comma->ToString())
    return SpellingError(value, "may have thousands or a fraction", advice.decimal_mark);
  *buffer = (mark == DecimalMark::kComma || !point ? comma : point)->ToString();
  buffer->append(value.substr(digits.size()));
  return std::string_view(*buffer);
}

Result<std::string_view> RespellDate(std::string_view value, DateOrder order, const SpellingAdvice& advice, std::string* buffer) {
  if (HasIsoDatePrefix(value)) return WithHoursOfDay(value, buffer);
  if (const auto iso = NormalizeUnambiguousDate(value)) return WithHoursOfDay(*buffer = *iso, buffer);
  if (LacksCentury(value)) return SpellingError(value, "has a year of two digits", advice.two_digit_year);
  const auto date = ParseNumericDate(value);
  if (!date) return value;
  if (order == DateOrder::kUnknown) {
    if (date->CanBeDayFirst() && date->CanBeMonthFirst() && date->first != date->second)
      return SpellingError(value, "may be day/month or month/day", advice.date_order);
    order = date->CanBeDayFirst() ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
  }
  const bool day_first = order == DateOrder::kDayFirst;
  if ((day_first ? date->second : date->first) > 12) {
    return SpellingError(
        value, day_first ? "contradicts the order day/month of its column" : "contradicts the order month/day of its column",
        advice.date_order);
  }
  return WithHoursOfDay(*buffer = date->ToIso(day_first), buffer);
}

bool IsNumberOrDate(std::string_view text) {
  if (ScanPlainNumber(text) != PlainNumber::kNo || HasIsoDatePrefix(text)) return true;
  const std::string_view digits = WithoutExponent(text);
  return ParseDecimalNumber(digits, '.') || ParseDecimalNumber(digits, ',') || ParseNumericDate(text) || HasTwoDigitYear(text) ||
         NormalizeUnambiguousDate(text);
}

std::string QuoteValue(std::string_view value) {
  size_t shown = 60;
  while (shown < value.size() && (value[shown] & 0xC0) == 0x80) ++shown;
  return QuoteJson(value.substr(0, shown));
}

}  // namespace tusk::text
