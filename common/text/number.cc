#include "common/text/number.h"

#include "common/text/scanner.h"

namespace tusk::text {
namespace {

// Records the sign in `number`, and returns the text without it.
std::string_view StripSign(std::string_view text, DecimalNumber* number) {
  constexpr std::string_view kUnicodeMinus = "\u2212";
  if (text.starts_with('-') || text.starts_with('+')) {
    number->negative = text.front() == '-';
    return text.substr(1);
  }
  const size_t size = text.size();
  if (size > 2 && text.starts_with('(') && text.ends_with(')')) {
    text = text.substr(1, size - 2);
  } else if (text.starts_with(kUnicodeMinus)) {
    text.remove_prefix(kUnicodeMinus.size());
  } else if (text.ends_with(kUnicodeMinus)) {
    text.remove_suffix(kUnicodeMinus.size());
  } else if (text.ends_with('-')) {
    text.remove_suffix(1);
  }
  number->negative = text.size() != size;
  number->has_plain_sign = !number->negative;
  return text;
}

}  // namespace

std::string DecimalNumber::ToString() const {
  std::string text;
  if (negative) text += '-';
  text += integer;
  if (!fraction.empty()) text.append(1, '.').append(fraction);
  return text;
}

std::optional<DecimalNumber> ParseDecimalNumber(std::string_view text, char decimal_separator) {
  DecimalNumber number;
  Scanner in(StripSign(text, &number));
  const std::string_view first = in.TakeDigits();
  if (first.empty()) return std::nullopt;
  number.integer = first;
  if (first.size() <= 3 && first.front() != '0' && !in.AtEnd() && !in.rest().starts_with(decimal_separator)) {
    for (const std::string_view mark : {decimal_separator == '.' ? "," : ".", "'", "\u2019", " ", "\u00A0", "\u202F"}) {
      if (in.rest().starts_with(mark)) number.group_separator = mark;
    }
    while (!number.group_separator.empty() && in.Take(number.group_separator)) {
      const std::string_view group = in.TakeDigits();
      if (group.size() != 3) return std::nullopt;
      number.integer += group;
    }
  }
  if (in.Take(decimal_separator)) {
    number.fraction = in.TakeDigits();
    if (number.fraction.empty()) return std::nullopt;
  }
  if (!in.AtEnd()) return std::nullopt;
  return number;
}

}  // namespace tusk::text
