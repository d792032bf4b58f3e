// Reads a time as SimpleDateFormat and DateTimeFormatter do.
#include <algorithm>
#include <map>
#include <span>

#include "common/java/date_pattern.h"
#include "common/text/calendar.h"

namespace tusk::java {
namespace {

std::optional<int64_t> TakeJdkOffsetSeconds(text::Scanner* scanner) {
  if (scanner->Take('Z')) return 0;
  const int64_t sign = scanner->Take('-') ? -1 : 1;
  if (sign > 0 && !scanner->Take('+')) return std::nullopt;
  const int64_t hours = scanner->TakeNumber(1, 2);
  scanner->Take(':');
  const int64_t minutes = scanner->TakeNumber(0, 2);
  return hours < 0 || hours > 18 || minutes > 59 ? std::nullopt : std::optional(sign * (hours * 60 + minutes) * 60);
}

std::optional<int64_t> TakeJdkField(const DatePattern::Part& part, bool is_simple, bool precedes_number, text::Scanner* scanner) {
  if (part.letter == 'Z' || part.letter == 'X') return TakeJdkOffsetSeconds(scanner);
  if (!part.is_number()) return TakeDateName(part.letter, scanner);
  const bool is_fixed = is_simple ? precedes_number : part.count > 1;
  const size_t before = scanner->rest().size();
  const int64_t number = scanner->TakeNumber(1, is_fixed ? std::min<size_t>(part.count, 9) : 4);
  const size_t digits = before - scanner->rest().size();
  if (number < 0 || (is_fixed && !is_simple && digits != part.count) || (part.letter != 'S' && number > 9999))
    return std::nullopt;
  if (part.letter != 'y' || part.count != 2 || digits != 2) return number;
  // SimpleDateFormat looks 80 years back and 20 years ahead. A fixed limit keeps results the same from day to day.
  return number + (is_simple && number >= 50 ? 1900 : 2000);
}

}  // namespace

std::optional<int64_t> TakeDateName(char letter, text::Scanner* scanner) {
  constexpr std::string_view kHalvesOfDay[] = {"AM", "PM"};
  std::span<const std::string_view> names = kHalvesOfDay;
  if (letter == 'M') names = text::kMonthNames;
  if (letter == 'E') names = text::kWeekdayNames;
  for (size_t i = 0; i < names.size(); ++i) {
    for (const std::string_view name : {names[i], names[i].substr(0, 3)}) {
      if (!text::StartsWithIgnoreCase(scanner->rest(), name)) continue;
      scanner->Take(scanner->rest().substr(0, name.size()));
      return i + 1;
    }
  }
  return std::nullopt;
}

std::optional<int64_t> DatePattern::Parse(std::string_view text) const {
  const bool is_simple = dialect_ == DateDialect::kSimpleDateFormat;
  text::Scanner scanner(text);
  std::map<char, int64_t> fields;
  for (size_t i = 0; i < parts_.size(); ++i) {
    if (parts_[i].count == 0) {
      if (!scanner.Take(parts_[i].letter)) return std::nullopt;
      continue;
    }
    const auto value = TakeJdkField(parts_[i], is_simple, i + 1 < parts_.size() && parts_[i + 1].is_number(), &scanner);
    if (!value) return std::nullopt;
    fields[parts_[i].letter] = *value;
  }
  const auto field = [&fields](char letter, int64_t fallback = 0) {
    return fields.contains(letter) ? fields.at(letter) : fallback;
  };
  text::CivilDate date{field('y', 1970), field('M', 1), field('d', 1)};
  const int64_t hour = field('H', field('h') % 12 + (field('a') == 2 ? 12 : 0));
  int64_t seconds = (hour * 60 + field('m')) * 60 + field('s');
  // SimpleDateFormat ignores the rest of the text, and carries what is too large over to the next field.
  if (!is_simple) {
    const bool has_date = field('y') > 0 && fields.contains('M') && fields.contains('d');
    if (!scanner.AtEnd() || !has_date || !text::DaysFromCivil(date.year, date.month, 1) || date.day < 1 || date.day > 31 ||
        field('h') > 12 || field('m') > 59 || field('s') > 59 || seconds > 86'400)
      return std::nullopt;
    date.day = std::min(date.day, text::DaysInMonth(date));
    // An hour from 1 to 12 is no time of day without AM or PM.
    if (!fields.contains('H') && !(fields.contains('h') && fields.contains('a'))) seconds = 0;
  }
  return text::DaysOf(date) * text::kDayMicros + (seconds - field('Z') - field('X')) * text::kSecondMicros;
}

}  // namespace tusk::java
