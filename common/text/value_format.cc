#include "common/text/value_format.h"

#include "common/text/ascii.h"
#include "common/text/date.h"
#include "common/text/number.h"

namespace tusk::text {
namespace {

std::optional<SniffedColumn> SniffDates(std::span<const std::string_view> values) {
  bool day_first = true, month_first = true;
  std::optional<size_t> ambiguous;
  for (size_t i = 0; i < values.size(); ++i) {
    const auto date = ParseNumericDate(values[i]);
    if (!date) return std::nullopt;
    day_first = day_first && date->CanBeDayFirst();
    month_first = month_first && date->CanBeMonthFirst();
    if (!ambiguous && date->first != date->second) ambiguous = i;
  }
  if (day_first && month_first) return SniffedColumn{ValueFormat::kDayFirst, ambiguous, ValueFormat::kMonthFirst};
  return SniffedColumn{day_first ? ValueFormat::kDayFirst : month_first ? ValueFormat::kMonthFirst : ValueFormat::kVerbatim};
}

// How well one decimal separator explains all values of a column.
struct NumberFit {
  bool fits = true, is_plain = true, has_fraction = false;
};

NumberFit FitNumbers(std::span<const std::string_view> values, char decimal_separator) {
  NumberFit fit;
  bool has_spaces = false;
  for (const std::string_view value : values) {
    const auto number = ParseDecimalNumber(value, decimal_separator);
    if (!number) return {.fits = false};
    fit.is_plain = fit.is_plain && number->has_plain_sign && number->group_separator.empty();
    fit.has_fraction = fit.has_fraction || !number->fraction.empty();
    has_spaces = has_spaces || number->group_separator == " ";
  }
  // Groups of digits without any fraction may be telephone numbers.
  fit.fits = !has_spaces || fit.has_fraction;
  return fit;
}

}  // namespace

SniffedColumn SniffColumn(std::span<const std::string_view> values) {
  if (values.empty()) return {};
  if (const auto dates = SniffDates(values)) return *dates;
  const NumberFit point = FitNumbers(values, '.'), comma = FitNumbers(values, ',');
  if (!point.fits && !comma.fits) return {};
  if (!point.fits) return {.format = ValueFormat::kDecimalComma, .proven_decimal_separator = comma.has_fraction ? ',' : '\0'};
  const ValueFormat format = point.is_plain ? ValueFormat::kVerbatim : ValueFormat::kDecimalPoint;
  if (!comma.fits) return {.format = format, .proven_decimal_separator = point.has_fraction ? '.' : '\0'};
  for (size_t i = 0; i < values.size(); ++i) {
    if (NormalizeValue(values[i], ValueFormat::kDecimalPoint) != NormalizeValue(values[i], ValueFormat::kDecimalComma))
      return {format, i, ValueFormat::kDecimalComma};
  }
  return {format, std::nullopt, ValueFormat::kDecimalComma};
}

std::string NormalizeValue(std::string_view value, ValueFormat format) {
  if (IsDateFormat(format)) {
    if (const auto date = ParseNumericDate(value)) return date->ToIso(format == ValueFormat::kDayFirst);
  } else if (format != ValueFormat::kVerbatim) {
    if (const auto number = ParseDecimalNumber(value, format == ValueFormat::kDecimalPoint ? '.' : ','))
      return number->ToString();
  }
  return std::string(value);
}

bool IsNumberOrDate(std::string_view text) {
  const bool is_iso_date = text.size() >= 10 && text[4] == '-' && text[7] == '-' && IsDigit(text[0]) && IsDigit(text[9]);
  return is_iso_date || ParseNumericDate(text) || HasAmbiguousYear(text) || ParseDecimalNumber(text, '.') ||
         ParseDecimalNumber(text, ',');
}

}  // namespace tusk::text
