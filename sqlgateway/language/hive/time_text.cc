#include "sqlgateway/language/hive/time_text.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <span>

#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/language/hive/calendar.h"

namespace tusk::sql::hive {
namespace {

// Returns -1 if the text does not begin with a digit.
int64_t TakeTimeField(std::string_view* text, size_t max_digits) {
  int64_t number = -1;
  for (size_t i = 0; i < max_digits && !text->empty() && text::IsDigit(text->front()); ++i, text->remove_prefix(1))
    number = std::max<int64_t>(number, 0) * 10 + (text->front() - '0');
  return number;
}

int64_t TakeFieldAfter(std::string_view separators, std::string_view* text) {
  if (text->empty() || separators.find(text->front()) == separators.npos) return -1;
  text->remove_prefix(1);
  return TakeTimeField(text, 2);
}

std::string ZeroPadded(int64_t number, size_t width) {
  const std::string digits = std::to_string(std::abs(number));
  return (number < 0 ? "-" : "") + std::string(width - std::min(width, digits.size()), '0') + digits;
}

// Returns the position, from 1, of the name or abbreviation with which the text begins.
std::optional<int64_t> TakeCalendarName(std::span<const std::string_view> names, std::string_view* text) {
  for (const size_t length : {std::string_view::npos, size_t{3}}) {
    for (size_t i = 0; i < names.size(); ++i) {
      const std::string_view name = names[i].substr(0, length);
      if (text::StartsWithIgnoreCase(*text, name)) return text->remove_prefix(name.size()), static_cast<int64_t>(i) + 1;
    }
  }
  return std::nullopt;
}

std::optional<int64_t> TakeOffsetSeconds(std::string_view* text) {
  if (text->starts_with('Z')) return text->remove_prefix(1), 0;
  const int64_t sign = text->starts_with('-') ? -1 : 1, hours = TakeFieldAfter("+-", text);
  if (text->starts_with(':')) text->remove_prefix(1);
  const int64_t minutes = std::max<int64_t>(TakeTimeField(text, 2), 0);
  return hours < 0 || hours > 18 || minutes > 59 ? std::nullopt : std::optional(sign * (hours * 60 + minutes) * 60);
}

std::string OffsetText(char letter, size_t count, int64_t offset_s) {
  if (letter == 'X' && offset_s == 0) return "Z";
  const int64_t minutes = std::abs(offset_s) / 60;
  const std::string hours = (offset_s < 0 ? "-" : "+") + ZeroPadded(minutes / 60, 2);
  if (letter == 'X' && count == 1 && minutes % 60 == 0) return hours;
  return hours + (count == (letter == 'X' ? 3u : 5u) ? ":" : "") + ZeroPadded(minutes % 60, 2);
}

}  // namespace

std::optional<int64_t> ParseTimestamp(std::string_view text) {
  text = text::Trim(text);
  const int64_t year = TakeTimeField(&text, 4), month = TakeFieldAfter("-", &text), day = TakeFieldAfter("-", &text);
  const auto days = text::DaysFromCivil(year, month, day);
  if (!days) return std::nullopt;
  const int64_t hour = TakeFieldAfter(" T", &text), minute = TakeFieldAfter(":", &text), second = TakeFieldAfter(":", &text);
  int64_t micros = 0;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    for (int digit = 0; digit < 6; ++digit) micros = micros * 10 + std::max<int64_t>(TakeTimeField(&text, 1), 0);
  }
  return *days * text::kDayMicros + text::MicrosOfDay(hour, minute, second, micros).value_or(0);
}

std::optional<int64_t> ParseTimeOrTimestamp(std::string_view text) {
  if (const auto timestamp = ParseTimestamp(text)) return timestamp;
  const int64_t hour = TakeTimeField(&text, 2), minute = TakeFieldAfter(":", &text), second = TakeFieldAfter(":", &text);
  return text::MicrosOfDay(hour, minute, second, 0);
}

std::optional<int64_t> ParseCompleteTimestamp(std::string_view text) {
  std::string_view rest = text::Trim(text);
  const int64_t year = TakeTimeField(&rest, 4), month = TakeFieldAfter("-", &rest), day = TakeFieldAfter("-", &rest);
  const int64_t hour = TakeFieldAfter(" T", &rest), minute = TakeFieldAfter(":", &rest), second = TakeFieldAfter(":", &rest);
  const bool has_only_fraction = rest.empty() || (rest[0] == '.' && std::ranges::all_of(rest.substr(1), text::IsDigit));
  const bool is_valid = text::DaysFromCivil(year, month, day) && hour < 24 && text::MicrosOfDay(hour, minute, second, 0);
  return is_valid && has_only_fraction ? ParseTimestamp(text) : std::nullopt;
}

Result<TimePattern> TimePattern::Compile(std::string_view pattern, bool is_simple, bool for_parsing) {
  const std::string letters = std::string("yMdHhmsSaEZX") + (for_parsing ? "" : is_simple ? "YwDu" : "YwDuQ");
  TimePattern compiled;
  compiled.is_simple_ = is_simple;
  bool quoted = false;
  for (size_t at = 0; at < pattern.size(); ++at) {
    const char c = pattern[at];
    if (c == '\'' && !pattern.substr(at).starts_with("''")) {
      quoted = !quoted;
    } else if (quoted || text::ToLower(c) == text::ToUpper(c)) {
      compiled.parts_.push_back({0, 0, std::string(1, c)});
      if (c == '\'') ++at;
    } else if (letters.find(c) == letters.npos) {
      return Status(Code::kUnimplemented,
                    std::string("the letter ") + c + " of the pattern " + std::string(pattern) + " is not supported");
    } else if (at > 0 && pattern[at - 1] == c) {
      ++compiled.parts_.back().count;
    } else {
      compiled.parts_.push_back({c, 1});
    }
  }
  return compiled;
}

bool TimePattern::has_offset() const {
  return std::ranges::any_of(parts_, [](const Part& part) { return part.letter == 'Z' || part.letter == 'X'; });
}

std::string TimePattern::Format(int64_t local, int64_t offset_s) const {
  const int64_t days = text::DayOf(local), micros = local - days * text::kDayMicros, seconds = micros / text::kSecondMicros;
  const CivilDate date = CivilDateOf(days);
  // Weeks begin on Sunday, and belong to the year of their Saturday.
  const int64_t saturday = days + 6 - WeekdayOf(days), week_year = CivilDateOf(saturday).year;
  const auto year_text = [this](int64_t year, size_t count) {
    if (count == 2) return ZeroPadded(year % 100, 2);
    return (!is_simple_ && count == 4 && year > 9999 ? "+" : "") + ZeroPadded(year, count);
  };
  std::string out;
  for (const auto& [letter, count, literal] : parts_) {
    const size_t name_length = count < 4 ? 3 : std::string_view::npos;
    switch (letter) {
      case 'y': out += year_text(date.year, count); break;
      case 'Y': out += year_text(week_year, count); break;
      case 'u': out += is_simple_ ? ZeroPadded((WeekdayOf(days) + 6) % 7 + 1, count) : year_text(date.year, count); break;
      case 'Q': out += (count == 3 ? "Q" : "") + ZeroPadded((date.month + 2) / 3, count == 2 ? 2 : 1); break;
      case 'M':
        out += count < 3 ? ZeroPadded(date.month, count) : std::string(text::kMonthNames[date.month - 1].substr(0, name_length));
        break;
      case 'w': out += ZeroPadded((saturday - DaysOf({week_year, 1, 1})) / 7 + 1, count); break;
      case 'D': out += ZeroPadded(days - DaysOf({date.year, 1, 1}) + 1, count); break;
      case 'd': out += ZeroPadded(date.day, count); break;
      case 'E': out += kWeekdayNames[WeekdayOf(days)].substr(0, name_length); break;
      case 'a': out += seconds < 12 * 3600 ? "AM" : "PM"; break;
      case 'H': out += ZeroPadded(seconds / 3600, count); break;
      case 'h': out += ZeroPadded((seconds / 3600 + 11) % 12 + 1, count); break;
      case 'm': out += ZeroPadded(seconds / 60 % 60, count); break;
      case 's': out += ZeroPadded(seconds % 60, count); break;
      case 'S':
        out += is_simple_ ? ZeroPadded(micros / 1000 % 1000, count)
                          : (ZeroPadded(micros % text::kSecondMicros, 6) + "000").substr(0, count);
        break;
      case 'Z':
      case 'X': out += OffsetText(letter, count, offset_s); break;
      default: out += literal;
    }
  }
  return out;
}

std::optional<int64_t> TimePattern::TakeField(size_t index, std::string_view* text) const {
  constexpr std::string_view kHalvesOfDay[] = {"AM", "PM"};
  const auto is_number = [](const Part& part) {
    return part.letter == 'M' ? part.count < 3 : std::string_view("ydHhmsS").find(part.letter) != std::string_view::npos;
  };
  const Part& part = parts_[index];
  if (part.letter == 'Z' || part.letter == 'X') return TakeOffsetSeconds(text);
  if (part.letter == 'a') return TakeCalendarName(kHalvesOfDay, text);
  if (part.letter == 'E') return TakeCalendarName(kWeekdayNames, text);
  if (!is_number(part)) return TakeCalendarName(text::kMonthNames, text);
  const bool is_fixed = is_simple_ ? index + 1 < parts_.size() && is_number(parts_[index + 1]) : part.count > 1;
  const size_t before = text->size();
  const int64_t number = TakeTimeField(text, is_fixed ? std::min<size_t>(part.count, 9) : 4);
  const size_t digits = before - text->size();
  if (number < 0 || (is_fixed && !is_simple_ && digits != part.count) || (part.letter != 'S' && number > 9999))
    return std::nullopt;
  if (part.letter != 'y' || part.count != 2 || digits != 2) return number;
  // SimpleDateFormat looks 80 years back and 20 years ahead. A fixed limit keeps results the same from day to day.
  return number + (is_simple_ && number >= 50 ? 1900 : 2000);
}

std::optional<int64_t> TimePattern::Parse(std::string_view text) const {
  std::map<char, int64_t> fields;
  for (size_t i = 0; i < parts_.size(); ++i) {
    if (parts_[i].letter == 0) {
      if (!text.starts_with(parts_[i].literal)) return std::nullopt;
      text.remove_prefix(parts_[i].literal.size());
    } else if (const auto value = TakeField(i, &text)) {
      fields[parts_[i].letter] = *value;
    } else {
      return std::nullopt;
    }
  }
  const auto field = [&fields](char letter, int64_t fallback = 0) {
    return fields.contains(letter) ? fields.at(letter) : fallback;
  };
  CivilDate date{field('y', 1970), field('M', 1), field('d', 1)};
  const int64_t hour = field('H', field('h') % 12 + (field('a') == 2 ? 12 : 0));
  int64_t seconds = (hour * 60 + field('m')) * 60 + field('s');
  // SimpleDateFormat ignores the rest of the text, and carries what is too large over to the next field.
  if (!is_simple_) {
    const bool has_date = field('y') > 0 && fields.contains('M') && fields.contains('d');
    if (!text.empty() || !has_date || !text::DaysFromCivil(date.year, date.month, 1) || date.day < 1 || date.day > 31 ||
        field('h') > 12 || field('m') > 59 || field('s') > 59 || seconds > 86'400)
      return std::nullopt;
    date.day = std::min(date.day, DaysInMonth(date));
    // An hour from 1 to 12 is no time of day without AM or PM.
    if (!fields.contains('H') && !(fields.contains('h') && fields.contains('a'))) seconds = 0;
  }
  return DaysOf(date) * text::kDayMicros + (seconds - field('Z') - field('X')) * text::kSecondMicros;
}

}  // namespace tusk::sql::hive
