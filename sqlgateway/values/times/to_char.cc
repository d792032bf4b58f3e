#include <cstdlib>

#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/output.h"
#include "sqlgateway/values/times/patterns.h"

namespace tusk::sql::times {
namespace {

// For an interval, the fields of the date are counts, which may be zero or negative.
struct PatternSubject {
  CivilTime local{};
  Zone::Period period{};
  bool is_interval = false;
};

// Gives a capitalized name the letter case of the keyword.
std::string InCaseOf(const PatternItem& item, std::string_view name) {
  if (item.text == text::ToUpper(item.text)) return text::ToUpper(name);
  return item.text == text::ToLower(item.text) ? text::ToLower(name) : std::string(name);
}

std::string CalendarName(const PatternItem& item, std::string_view name) {
  std::string shown = InCaseOf(item, item.width == 0 ? name : name.substr(0, item.width));
  if (item.width == 0 && !item.fill_mode && !item.translation_mode) shown.resize(9, ' ');
  return shown;
}

std::string RomanMonth(const PatternItem& item, const CivilDate& date) {
  if (date.month == 0 && date.year == 0) return "";
  const int index = date.month > 0 ? date.month - 1 : date.month < 0 ? 12 + date.month : date.year > 0 ? 11 : 0;
  std::string shown = InCaseOf(item, kRomanMonths[index]);
  if (!item.fill_mode) shown.resize(4, ' ');
  return shown;
}

std::string OffsetOfPattern(const PatternItem& item, int32_t offset_s) {
  std::string shown = offset_s < 0 ? "-" : "+";
  const bool whole = item.kind == PatternItem::Kind::kOffset;
  AppendPadded(std::abs(offset_s) / 3600, whole && item.fill_mode ? 0 : 2, &shown);
  if (!whole || offset_s % 3600 == 0) return shown;
  shown += ':';
  AppendPadded(std::abs(offset_s) / 60 % 60, 2, &shown);
  return shown;
}

std::string WordOfPattern(const PatternItem& item, const PatternSubject& subject) {
  using Kind = PatternItem::Kind;
  const CivilDate& date = subject.local.date;
  const auto two_letters = [&item](char first, char second) {
    return InCaseOf(item, item.width == 2 ? std::string{first, second} : std::string{first, '.', second, '.'});
  };
  switch (item.kind) {
    case Kind::kHalfOfDay: return two_letters(subject.local.micros / kMicrosPerHour % 24 >= 12 ? 'P' : 'A', 'M');
    case Kind::kEra: return date.year <= 0 ? two_letters('B', 'C') : two_letters('A', 'D');
    case Kind::kMonthName: return CalendarName(item, text::kMonthNames[date.month - 1]);
    case Kind::kWeekdayName: return CalendarName(item, kWeekdayNames[Weekday(subject.local.days)]);
    case Kind::kRomanMonth: return RomanMonth(item, date);
    case Kind::kZoneName: return item.text == "tz" ? text::ToLower(subject.period.abbreviation) : subject.period.abbreviation;
    case Kind::kOffset:
    case Kind::kOffsetHours: return OffsetOfPattern(item, subject.period.offset_s);
    case Kind::kFixedMode: return "";
    default: return item.text;
  }
}

int64_t LastDigits(int64_t number, size_t width) {
  return width >= 4 ? number : number % (width == 3 ? 1000 : width == 2 ? 100 : 10);
}

int64_t NumberOfPattern(const PatternItem& item, const PatternSubject& subject) {
  using Kind = PatternItem::Kind;
  const CivilDate& date = subject.local.date;
  const int64_t days = subject.local.days;
  const Clock clock(subject.local.micros);
  const auto shown_year = [&](int64_t year) { return LastDigits(subject.is_interval ? year : YearOfEra(year), item.width); };
  const auto day_of_year = [&] { return subject.is_interval ? (date.year * 12 + date.month) * 30 + date.day : DayOfYear(days); };
  switch (item.kind) {
    case Kind::kOffsetMinutes: return std::abs(subject.period.offset_s) / 60 % 60;
    case Kind::kHour12: return clock.hour % 12 == 0 ? 12 : clock.hour % 12;
    case Kind::kHour24: return clock.hour;
    case Kind::kMinute: return clock.minute;
    case Kind::kSecond: return clock.second;
    case Kind::kFraction: {
      int64_t fraction = clock.micros;
      for (size_t digits = 6; digits > item.width; --digits) fraction /= 10;
      return fraction;
    }
    case Kind::kSecondOfDay: return subject.local.micros / kMicrosPerSecond;
    case Kind::kCentury: return subject.is_interval ? date.year / 100 : FloorDivide(date.year - 1, 100) + (date.year > 0);
    case Kind::kQuarter: return (date.month - 1) / 3 + 1;
    case Kind::kJulianDay: return days + kJulianDayOf1970;
    case Kind::kMonth: return date.month;
    case Kind::kDayOfYear: return day_of_year();
    case Kind::kDayOfMonth: return date.day;
    case Kind::kWeekday: return Weekday(days) + 1;
    case Kind::kWeekOfYear: return (day_of_year() - 1) / 7 + 1;
    case Kind::kWeekOfMonth: return (int64_t{date.day} - 1) / 7 + 1;
    case Kind::kIsoYear: return shown_year(IsoWeekOf(days).year);
    case Kind::kIsoDayOfYear: return days - MondayOf({IsoWeekOf(days).year, 1}) + 1;
    case Kind::kIsoWeekday: return IsoWeekday(days);
    case Kind::kIsoWeek: return IsoWeekOf(days).week;
    default: return shown_year(date.year);
  }
}

void AppendNumberOfPattern(const PatternItem& item, const PatternSubject& subject, std::string* out) {
  using Kind = PatternItem::Kind;
  if (item.kind == Kind::kQuarter && subject.local.date.month == 0) return;
  const int64_t number = NumberOfPattern(item, subject);
  size_t digits = item.width;
  if (item.kind == Kind::kSecondOfDay || (item.fill_mode && item.kind != Kind::kFraction && item.kind != Kind::kOffsetMinutes)) {
    digits = 1;
  } else if (number < 0 && (item.kind == Kind::kFraction || (item.kind >= Kind::kDayOfYear && item.kind <= Kind::kWeekOfYear))) {
    --digits;  // In these fields, the sign takes the place of a digit.
  }
  if (item.kind == Kind::kYearWithComma) {
    *out += std::to_string(number / 1000) + ',';
    AppendPadded(number % 1000, number < 0 ? 2 : 3, out);
  } else {
    AppendPadded(number, digits, out);
  }
  if (item.ordinal == '\0') return;
  const int64_t last = std::abs(number) % 100 / 10 == 1 ? 0 : std::abs(number) % 10;
  const std::string_view suffix = last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th";
  *out += item.ordinal == 'T' ? text::ToUpper(suffix) : std::string(suffix);
}

bool NeedsCalendar(PatternItem::Kind kind) {
  using Kind = PatternItem::Kind;
  return (kind >= Kind::kEra && kind <= Kind::kOffsetMinutes && kind != Kind::kRomanMonth) || kind == Kind::kWeekday ||
         kind == Kind::kJulianDay || kind >= Kind::kIsoYear;
}

Result<std::optional<std::string>> ApplyPattern(const Pattern& pattern, const PatternSubject& subject) {
  if (pattern.empty()) return std::optional<std::string>();
  std::string out;
  for (const PatternItem& item : pattern) {
    if (subject.is_interval && NeedsCalendar(item.kind)) {
      return Refuse(sqlstate::kInvalidDatetime, "invalid format specification for an interval value",
                    "The pattern " + item.text + " needs a date.");
    }
    if (item.kind >= PatternItem::Kind::kOffsetMinutes) {
      AppendNumberOfPattern(item, subject, &out);
    } else {
      out += WordOfPattern(item, subject);
    }
  }
  return std::optional(std::move(out));
}

}  // namespace

Result<std::optional<std::string>> ToChar(Timestamp value, const Pattern& pattern, const Zone& /*zone*/) {
  if (!value.finite()) return std::optional<std::string>();
  return ApplyPattern(pattern, {CivilTimeOf(value.micros)});
}

Result<std::optional<std::string>> ToChar(TimestampTz value, const Pattern& pattern, const Zone& zone) {
  if (!value.finite()) return std::optional<std::string>();
  const Zone::Period& period = zone.At(FloorDivide(value.micros, kMicrosPerSecond));
  return ApplyPattern(pattern, {CivilTimeOf(value.micros, period.offset_s), period});
}

Result<std::optional<std::string>> ToChar(Interval value, const Pattern& pattern, const Zone& /*zone*/) {
  return ApplyPattern(pattern, {{{value.months / 12, value.months % 12, value.days}, 0, value.micros}, {}, true});
}

}  // namespace tusk::sql::times
