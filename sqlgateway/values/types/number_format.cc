// The writing half of number_pattern.h.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/number_pattern.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::types {
namespace {

using FormatSymbol = NumberPattern::Symbol;

constexpr size_t kRomanWidth = 15;

std::string RomanNumeral(double number) {
  if (!(number >= 1 && number <= 3999)) return std::string(kRomanWidth, '#');
  constexpr std::pair<int, std::string_view> kNumerals[] = {{1000, "M"}, {900, "CM"}, {500, "D"}, {400, "CD"}, {100, "C"},
                                                            {90, "XC"},  {50, "L"},   {40, "XL"}, {10, "X"},   {9, "IX"},
                                                            {5, "V"},    {4, "IV"},   {1, "I"}};
  std::string numeral;
  for (const auto& [value, letters] : kNumerals) {
    for (; number >= value; number -= value) numeral += letters;
  }
  return numeral;
}

std::string FormatRoman(double number, const NumberPattern& pattern) {
  std::string numeral = RomanNumeral(number), out;
  if (!pattern.Has(FormatSymbol::kFill)) numeral.insert(0, kRomanWidth - numeral.size(), ' ');
  for (const auto& [symbol, written] : pattern.elements) {
    if (symbol == FormatSymbol::kLiteral) out += written;
    if (symbol == FormatSymbol::kRoman) out += written == "rn" ? text::ToLower(numeral) : numeral;
    if (symbol == FormatSymbol::kCurrency || (symbol == FormatSymbol::kComma && !pattern.Has(FormatSymbol::kFill))) out += ' ';
  }
  return out;
}

std::string Hashes(int count) { return std::string(static_cast<size_t>(count), '#'); }

std::string ScientificOverflow(const NumberPattern& pattern) {
  return " " + Hashes(pattern.whole_digits) + "." + Hashes(pattern.decimals + 4);
}

std::string PrintDouble(const char* format, int decimals, double value) {
  std::string printed(static_cast<size_t>(std::snprintf(nullptr, 0, format, decimals, value)), '\0');
  std::snprintf(printed.data(), printed.size() + 1, format, decimals, value);
  return printed;
}

Result<std::string_view> OrdinalSuffix(std::string_view digits) {
  if (!text::IsDigit(digits.back())) return Refuse(sqlstate::kInvalidText, "\"" + std::string(digits) + "\" is not a number");
  constexpr std::string_view kSuffixes[] = {"th", "st", "nd", "rd"};
  const bool is_teen = digits.size() > 1 && digits[digits.size() - 2] == '1';
  return kSuffixes[is_teen || digits.back() > '3' ? 0 : digits.back() - '0'];
}

// One character for each digit and for the point of a pattern.
struct NumberPositions {
  std::string characters{};  // with spaces in place of leading zeros
  size_t first = 0;          // the first position that is not a space
  size_t kept = 0;           // FM drops the zeros from this position on
};

// `digits` has no sign, and no more decimals than the pattern.
NumberPositions LayOutDigits(std::string digits, int decimals, const NumberPattern& pattern) {
  const int width = pattern.whole_digits + pattern.shifted_digits;
  const int whole = static_cast<int>(std::min(digits.find('.'), digits.size()));
  if (whole > width) digits = Hashes(width) + "." + Hashes(decimals);
  NumberPositions positions{.characters = std::string(static_cast<size_t>(std::max(width - whole, 0)), ' ') + digits};
  std::string& characters = positions.characters;
  positions.kept = characters.size();
  const size_t point = characters.find('.');
  if (pattern.Has(FormatSymbol::kFill) && pattern.Has(FormatSymbol::kPoint) && point != characters.npos) {
    const size_t last = std::max(characters.find_last_not_of('0'), static_cast<size_t>(pattern.digits_to_last_zero));
    positions.kept = std::min(last + 1, characters.size());
  }
  if (pattern.first_zero >= 0) {
    std::replace(characters.begin() + pattern.first_zero, characters.end(), ' ', '0');
  } else if (digits.starts_with("0.") && positions.kept > point + 1) {
    characters[point - 1] = ' ';
  }
  positions.first = characters.find_first_not_of(' ');
  return positions;
}

// The text that stands directly before and after the digits.
std::pair<std::string_view, std::string_view> SignsAroundDigits(bool is_negative, const NumberPattern& pattern) {
  const std::string_view blank = pattern.Has(FormatSymbol::kFill) ? "" : " ", sign = is_negative ? "-" : "+";
  if (pattern.Has(FormatSymbol::kSign)) return {pattern.is_sign_trailing ? "" : sign, pattern.is_sign_trailing ? sign : ""};
  if (pattern.Has(FormatSymbol::kMinus) || pattern.Has(FormatSymbol::kSignHere)) return {};
  if (pattern.Has(FormatSymbol::kBrackets)) return {is_negative ? "<" : blank, is_negative ? ">" : blank};
  return {is_negative ? sign : pattern.Has(FormatSymbol::kPlus) ? " " : blank, ""};
}

// `number` is the text of a value with `decimals` decimals.
Result<std::string> FormatDecimal(std::string_view number, int decimals, const NumberPattern& pattern) {
  using enum NumberPattern::Symbol;
  const bool is_negative = number.starts_with('-'), is_compact = pattern.Has(kFill);
  if (is_negative) number.remove_prefix(1);
  const NumberPositions positions = LayOutDigits(std::string(number), decimals, pattern);
  const auto [opening, closing] = SignsAroundDigits(is_negative, pattern);
  const size_t count =
      static_cast<size_t>(pattern.whole_digits + pattern.shifted_digits + decimals) + (pattern.Has(kPoint) ? 1 : 0);
  const std::string_view blank = is_compact ? "" : " ";
  std::string out;
  size_t position = 0;
  bool follows_digit = false;
  for (const auto& [symbol, written] : pattern.elements) {
    switch (symbol) {
      case kDigit:
      case kZero:
      case kPoint: {
        // As in PostgreSQL, the text ends where the number does, even if the pattern goes on.
        if (position >= positions.characters.size() && positions.characters.find('.') == std::string::npos) return out;
        if (position >= positions.characters.size() && !is_compact) return out;
        const char character = position < positions.kept ? positions.characters[position] : ' ';
        if (position == positions.first) out += opening;
        if (character != ' ' || !is_compact) out += character;
        follows_digit = character != ' ' && character != '.';
        if (++position == std::min(count, is_compact ? positions.kept : count)) out += closing;
        break;
      }
      case kLiteral: out += written; break;
      case kComma: out += follows_digit ? "," : blank; break;
      case kCurrency: out += ' '; break;
      case kMinus: out += is_negative ? "-" : blank; break;
      case kPlus: out += is_negative ? blank : "+"; break;
      case kSignHere: out += is_negative ? '-' : '+'; break;
      case kOrdinal: {
        if (is_negative || pattern.Has(kPoint) || positions.characters.find_first_of("#.") != std::string::npos) break;
        TUSK_ASSIGN(const std::string_view suffix, OrdinalSuffix(number));
        out += written == "TH" ? text::ToUpper(suffix) : std::string(suffix);
        break;
      }
      default: break;
    }
  }
  return out;
}

}  // namespace

Result<std::string> FormatNumeric(const Numeric& value, const NumberPattern& pattern) {
  if (pattern.Has(FormatSymbol::kRoman)) {
    TUSK_ASSIGN(const int32_t number, NumericToInteger<int32_t>(value));
    return FormatRoman(number, pattern);
  }
  if (pattern.Has(FormatSymbol::kScientific)) {
    if (!value.is_finite()) return ScientificOverflow(pattern);
    const int exponent = value.is_zero() ? 0 : value.Exponent() - 1;
    const Numeric mantissa =
        DivideToScale(value, Numeric::FromDigits(false, "1", -exponent), pattern.decimals, Rounding::kHalfAwayFromZero);
    return (value.sign() < 0 ? "" : " ") + NumericToText(mantissa) + (exponent < 0 ? "e-" : "e+") +
           (std::abs(exponent) < 10 ? "0" : "") + std::to_string(std::abs(exponent));
  }
  const Numeric shifted = Multiply(value, Numeric::FromDigits(false, "1", -pattern.shifted_digits));
  return FormatDecimal(NumericToText(Rescale(shifted, pattern.decimals)), pattern.decimals, pattern);
}

Result<std::string> FormatFloat(double value, int guaranteed_digits, const NumberPattern& pattern) {
  if (pattern.Has(FormatSymbol::kRoman)) return FormatRoman(std::nearbyint(value), pattern);
  if (pattern.Has(FormatSymbol::kScientific))
    return std::isfinite(value) ? PrintDouble("% .*e", pattern.decimals, value) : ScientificOverflow(pattern);
  value *= std::pow(10.0, pattern.shifted_digits);
  if (guaranteed_digits < 15) value = static_cast<float>(value);
  const auto print = [](int decimals, double number) -> std::string {
    if (std::isfinite(number)) return PrintDouble("%.*f", decimals, number);
    return std::isnan(number) ? "NaN" : number < 0 ? "-Infinity" : "Infinity";
  };
  const int decimals = std::clamp(guaranteed_digits - static_cast<int>(print(0, std::fabs(value)).size()), 0, pattern.decimals);
  return FormatDecimal(print(decimals, value), decimals, pattern);
}

}  // namespace tusk::sql::types
