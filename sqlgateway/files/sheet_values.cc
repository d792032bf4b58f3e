#include "sqlgateway/files/sheet_values.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace tusk::sql::files {
namespace {

constexpr std::string_view kMinus = "\u2212";

bool IsDigit(char c) { return c >= '0' && c <= '9'; }

// The digits at the front, which are taken off.
std::string_view TakeDigits(std::string_view* text) {
  const size_t count =
      std::min(static_cast<size_t>(std::find_if_not(text->begin(), text->end(), IsDigit) - text->begin()), text->size());
  const std::string_view digits = text->substr(0, count);
  text->remove_prefix(count);
  return digits;
}

bool TakeFront(std::string_view words, std::string_view* text) {
  if (words.empty() || !text->starts_with(words)) return false;
  text->remove_prefix(words.size());
  return true;
}
bool TakeBack(std::string_view words, std::string_view* text) {
  if (!text->ends_with(words)) return false;
  text->remove_suffix(words.size());
  return true;
}

struct Number {
  bool negative = false;
  bool plain_sign = true;       // as SQL has it
  std::string digits;           // without the marks between thousands
  std::string_view mark{};      // between thousands; empty: none
  std::string_view decimals{};  // behind the point, or the comma
};

// With this decimal separator.
std::optional<Number> ReadNumber(std::string_view text, char point) {
  Number number;
  if (text.size() > 2 && text.starts_with('(') && text.ends_with(')')) {
    text = text.substr(1, text.size() - 2);
    number.negative = true;
    number.plain_sign = false;
  } else if (TakeFront("-", &text) || TakeFront("+", &text)) {
    number.negative = text.data()[-1] == '-';
  } else if (TakeFront(kMinus, &text) || TakeBack(kMinus, &text) || TakeBack("-", &text)) {
    number.negative = true;
    number.plain_sign = false;
  }
  const std::string_view first = TakeDigits(&text);
  if (first.empty()) return std::nullopt;
  number.digits = first;
  if (first.size() <= 3 && first.front() != '0' && !text.empty() && text.front() != point) {
    for (const std::string_view mark : {point == '.' ? "," : ".", "'", "\u2019", " ", "\u00A0", "\u202F"}) {
      if (text.starts_with(mark)) number.mark = mark;
    }
    while (TakeFront(number.mark, &text)) {
      const std::string_view group = TakeDigits(&text);
      if (group.size() != 3) return std::nullopt;
      number.digits += group;
    }
  }
  if (!text.empty()) {
    if (text.front() != point) return std::nullopt;
    text.remove_prefix(1);
    number.decimals = TakeDigits(&text);
    if (number.decimals.empty() || !text.empty()) return std::nullopt;
  }
  return number;
}

struct Date {
  int first = 0, second = 0, year = 0;
  char mark = '.';
  std::string_view time{};  // behind it
};

// Day, month and a year of four digits; which comes first the column tells.
std::optional<Date> ReadDate(std::string_view text) {
  const auto number = [&text](size_t least, size_t most) -> std::optional<int> {
    const std::string_view digits = TakeDigits(&text);
    if (digits.size() < least || digits.size() > most) return std::nullopt;
    int value = 0;
    for (const char c : digits) value = value * 10 + (c - '0');
    return value;
  };
  Date date;
  const auto first = number(1, 2);
  if (!first || text.empty() || std::string_view("./-").find(text.front()) == std::string_view::npos) return std::nullopt;
  date.mark = text.front();
  text.remove_prefix(1);
  const auto second = number(1, 2);
  if (!second || text.empty() || text.front() != date.mark) return std::nullopt;
  text.remove_prefix(1);
  const auto year = number(4, 4);
  if (!year || *first == 0 || *second == 0 || *first > 31 || *second > 31 || std::min(*first, *second) > 12) return std::nullopt;
  if (!text.empty() && (text.front() != ' ' || text.size() < 2 || !IsDigit(text[1]))) return std::nullopt;
  date.first = *first;
  date.second = *second;
  date.year = *year;
  date.time = text;
  return date;
}

std::optional<JudgedColumn> JudgeDates(const std::vector<std::string_view>& values) {
  bool day_first = true, month_first = true;
  std::optional<size_t> unclear;
  for (size_t i = 0; i < values.size(); ++i) {
    const auto date = ReadDate(values[i]);
    if (!date) return std::nullopt;
    day_first = day_first && date->second <= 12;
    month_first = month_first && date->first <= 12 && date->mark != '.';
    if (!unclear && date->first != date->second) unclear = i;
  }
  if (day_first && month_first) return JudgedColumn{ValueForm::kDayFirst, unclear, ValueForm::kMonthFirst};
  return JudgedColumn{day_first ? ValueForm::kDayFirst : month_first ? ValueForm::kMonthFirst : ValueForm::kAsIs};
}

// What all values of a column have to say about one decimal separator.
struct Reading {
  bool fits = true, plain = true, has_decimals = false, has_blanks = false;
};
Reading ReadAll(const std::vector<std::string_view>& values, char point) {
  Reading all;
  for (const std::string_view value : values) {
    const auto number = ReadNumber(value, point);
    if (!number) return {.fits = false};
    all.plain = all.plain && number->plain_sign && number->mark.empty() && (point == '.' || number->decimals.empty());
    all.has_decimals = all.has_decimals || !number->decimals.empty();
    all.has_blanks = all.has_blanks || number->mark == " ";
  }
  return all;
}

}  // namespace

JudgedColumn JudgeColumn(const std::vector<std::string_view>& values) {
  if (values.empty()) return {};
  if (const auto dates = JudgeDates(values)) return *dates;
  const Reading point = ReadAll(values, '.'), comma = ReadAll(values, ',');
  const auto usable = [](const Reading& reading) {
    // Digits in groups may be a telephone number.
    return reading.fits && (!reading.has_blanks || reading.has_decimals);
  };
  if (!usable(point) && !usable(comma)) return {};
  if (!usable(comma)) return {point.plain ? ValueForm::kAsIs : ValueForm::kPointNumber};
  if (!usable(point)) return {ValueForm::kCommaNumber};
  for (size_t i = 0; i < values.size(); ++i) {
    if (PlainValue(values[i], ValueForm::kPointNumber) != PlainValue(values[i], ValueForm::kCommaNumber))
      return {point.plain ? ValueForm::kAsIs : ValueForm::kPointNumber, i, ValueForm::kCommaNumber};
  }
  return {point.plain ? ValueForm::kAsIs : ValueForm::kPointNumber};
}

std::string PlainValue(std::string_view value, ValueForm form) {
  if (form == ValueForm::kDayFirst || form == ValueForm::kMonthFirst) {
    const auto date = ReadDate(value);
    if (!date) return std::string(value);
    const bool day_first = form == ValueForm::kDayFirst;
    std::array<char, 16> text{};
    std::snprintf(text.data(), text.size(), "%04d-%02d-%02d", date->year, day_first ? date->second : date->first,
                  day_first ? date->first : date->second);
    return std::string(text.data()) + std::string(date->time);
  }
  if (form == ValueForm::kAsIs) return std::string(value);
  const auto number = ReadNumber(value, form == ValueForm::kPointNumber ? '.' : ',');
  if (!number) return std::string(value);
  return (number->negative ? "-" : "") + number->digits + (number->decimals.empty() ? "" : "." + std::string(number->decimals));
}

bool IsValue(std::string_view text) {
  const bool is_iso_date = text.size() >= 10 && text[4] == '-' && text[7] == '-' && IsDigit(text[0]) && IsDigit(text[9]);
  return is_iso_date || ReadDate(text) || ReadNumber(text, '.') || ReadNumber(text, ',');
}

}  // namespace tusk::sql::files
