// Writes a time by a pattern, in every dialect.
#include <algorithm>
#include <cstdlib>

#include "common/java/date_pattern.h"
#include "common/text/calendar.h"

namespace tusk::java {
namespace {

std::string ZeroPadded(int64_t number, size_t width) {
  const std::string digits = std::to_string(std::abs(number));
  return (number < 0 ? "-" : "") + std::string(width - std::min(width, digits.size()), '0') + digits;
}

std::string FormatOffset(DateDialect dialect, const DatePattern::Part& part, const ZonedTime& time) {
  const int64_t size_s = std::abs(time.offset_s);
  const std::string hours = (time.offset_s < 0 ? "-" : "+") + ZeroPadded(size_s / 3600, 2);
  const std::string minutes = ZeroPadded(size_s / 60 % 60, 2);
  if (part.letter == 'X') {
    if (size_s == 0) return "Z";
    if (part.count == 1 && (minutes == "00" || dialect == DateDialect::kSimpleDateFormat)) return hours;
    return hours + (part.count == 3 ? ":" : "") + minutes;
  }
  if (dialect == DateDialect::kJodaTime) {
    if (part.count > 2) return std::string(time.zone);
    return hours + (part.count == 2 ? ":" : "") + minutes;
  }
  if (dialect == DateDialect::kSimpleDateFormat || part.count < 4) return hours + minutes;
  if (size_s == 0) return part.count == 4 ? "GMT" : "Z";
  return (part.count == 4 ? "GMT" : "") + hours + ":" + minutes + (size_s % 60 == 0 ? "" : ":" + ZeroPadded(size_s % 60, 2));
}

std::string FormatDateNumber(DateDialect dialect, const DatePattern::Part& part, const ZonedTime& time) {
  const bool is_simple = dialect == DateDialect::kSimpleDateFormat;
  if (part.letter == 'S' && !is_simple) {
    std::string fraction = ZeroPadded(time.micros % text::kSecondMicros, 6);
    fraction.resize(part.count, '0');
    return fraction;
  }
  const int64_t value = *DateField(dialect, part.letter, time);
  const bool is_year = std::string_view(is_simple ? "yY" : "yYux").find(part.letter) != std::string_view::npos;
  if (is_year && part.count == 2) return ZeroPadded(std::abs(value) % 100, 2);
  const std::string digits = ZeroPadded(value, part.count);
  const bool has_plus = dialect == DateDialect::kDateTimeFormatter && part.count >= 4 && value > 0 && digits.size() > part.count;
  return has_plus ? "+" + digits : digits;
}

std::string FormatDatePart(DateDialect dialect, const DatePattern::Part& part, const ZonedTime& time) {
  if (part.count == 0) return {part.letter};
  if (part.is_number()) return FormatDateNumber(dialect, part, time);
  const size_t name_length = part.count < 4 ? 3 : std::string_view::npos;
  switch (part.letter) {
    case 'G': return text::CivilDateOf(time.days).year > 0 ? "AD" : "BC";
    case 'Q': return "Q" + ZeroPadded(*DateField(dialect, 'Q', time), 1);
    case 'M': return std::string(text::kMonthNames[text::CivilDateOf(time.days).month - 1].substr(0, name_length));
    case 'E': return std::string(text::kWeekdayNames[text::WeekdayOf(time.days)].substr(0, name_length));
    case 'a': return time.micros < text::kDayMicros / 2 ? "AM" : "PM";
    case 'z': return std::string(time.abbreviation);
    default: return FormatOffset(dialect, part, time);
  }
}

}  // namespace

std::optional<int64_t> DateField(DateDialect dialect, char letter, const ZonedTime& time) {
  const auto year_of = [](int64_t days) { return text::CivilDateOf(days).year; };
  const auto day_of_year = [&](int64_t days) { return days - text::DaysOf({year_of(days), 1, 1}) + 1; };
  const bool is_joda = dialect == DateDialect::kJodaTime;
  const int64_t seconds = time.micros / text::kSecondMicros;
  const int64_t hour = seconds / 3600;
  const int64_t iso_weekday = (text::WeekdayOf(time.days) + 6) % 7 + 1;
  // An ISO week begins on Monday and is in the year of its Thursday. In the US, these days are Sunday and Saturday.
  const int64_t deciding_day = time.days + (is_joda ? 4 - iso_weekday : 6 - iso_weekday % 7);
  switch (letter) {
    case 'y': return year_of(time.days);
    case 'Y': return is_joda ? std::max(year_of(time.days), 1 - year_of(time.days)) : year_of(deciding_day);
    case 'u': return dialect == DateDialect::kSimpleDateFormat ? iso_weekday : year_of(time.days);
    case 'x': return year_of(deciding_day);
    case 'w': return (day_of_year(deciding_day) + 6) / 7;
    case 'Q': return (text::CivilDateOf(time.days).month + 2) / 3;
    case 'M': return text::CivilDateOf(time.days).month;
    case 'D': return day_of_year(time.days);
    case 'd': return text::CivilDateOf(time.days).day;
    case 'e': return iso_weekday;
    case 'H': return hour;
    case 'k': return hour == 0 ? 24 : hour;
    case 'K': return hour % 12;
    case 'h': return (hour + 11) % 12 + 1;
    case 'm': return seconds / 60 % 60;
    case 's': return seconds % 60;
    case 'S': return time.micros / 1000 % 1000;
    default: return std::nullopt;
  }
}

std::string DatePattern::Format(const ZonedTime& time) const {
  std::string written;
  for (const Part& part : parts_) written += FormatDatePart(dialect_, part, time);
  return written;
}

std::string DatePattern::Format(int64_t local_micros, int64_t offset_s) const {
  const int64_t days = text::DayOf(local_micros);
  return Format({days, local_micros - days * text::kDayMicros, offset_s});
}

}  // namespace tusk::java
