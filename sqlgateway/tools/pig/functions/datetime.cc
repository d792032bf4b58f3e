#include "sqlgateway/tools/pig/functions/datetime.h"

#include <cstdlib>

#include "common/base/try.h"
#include "common/java/joda_parser.h"
#include "sqlgateway/tools/pig/functions/local_time.h"
#include "sqlgateway/values/strings/utf8.h"
#include "sqlgateway/values/times/zone_database.h"

namespace tusk::sql::pig {
namespace {

constexpr int64_t kMaxDatetimeDays = 36'500'000'000;
constexpr int64_t kMillisPerHour = 3'600'000;

Status DatetimeOutOfRange() { return InvalidArgument("the datetime is beyond the year 100,000,000"); }

// Returns the zone's offset and abbreviation at an instant.
Result<times::Zone::Period> PeriodAt(std::string_view zone, int64_t utc_s) {
  if (zone == "UTC") return times::Zone::Period{0, "UTC"};
  text::Scanner scanner(zone);
  if (const auto offset_s = tusk::java::TakeJodaOffsetSeconds(&scanner); offset_s && scanner.AtEnd())
    return times::Zone::Period{*offset_s, std::string(zone)};
  // FindZone also reads POSIX specifications, in which UTC+3 is west of Greenwich.
  const bool is_posix = zone.find('/') == zone.npos && zone.find_first_of("+-0123456789") != zone.npos && !zone.ends_with("DT");
  const times::ZonePtr found = is_posix ? nullptr : times::FindZone(zone);
  if (!found) return InvalidArgument("unknown time zone " + strings::QuoteForMessage(zone) + "; write +02:00 or Europe/Berlin");
  return found->At(utc_s);
}

// Takes HH[:mm[:ss]], of which the last may have a fraction.
std::optional<int64_t> TakeIsoTime(text::Scanner* scanner) {
  int64_t millis = 0, unit = kMillisPerHour;
  for (;; unit /= 60) {
    const int64_t value = scanner->TakeNumber(1, 2);
    if (value < 0 || value >= (unit == kMillisPerHour ? 24 : 60)) return std::nullopt;
    millis += value * unit;
    if (unit == 1000 || !scanner->Take(':')) break;
  }
  if (!scanner->Take('.') && !scanner->Take(',')) return millis;
  const int64_t micros = scanner->TakeFractionMicros();
  return micros < 0 ? std::nullopt : std::optional(millis + micros * unit / 1'000'000);
}

std::optional<int64_t> TakeIsoDate(text::Scanner* scanner) {
  const bool is_negative = scanner->Take('-');
  if (!is_negative) scanner->Take('+');
  text::CivilDate date{scanner->TakeNumber(1, 9), 1, 1};
  if (date.year < 0) return std::nullopt;
  if (is_negative) date.year = -date.year;
  if (!scanner->Take('-')) return text::DaysOf(date);
  if (const int64_t ordinal = scanner->TakeNumber(3, 3); ordinal >= 0) {
    const int64_t days = text::DaysOf({date.year, 1, ordinal});
    return text::CivilDateOf(days).year == date.year ? std::optional(days) : std::nullopt;
  }
  date.month = scanner->TakeNumber(1, 2);
  if (scanner->Take('-')) date.day = scanner->TakeNumber(1, 2);
  return text::CheckedDays(date);
}

struct IsoPeriod {
  int64_t years = 0, months = 0, days = 0, millis = 0;
};

std::optional<IsoPeriod> ReadIsoPeriod(std::string_view period) {
  const std::string upper = text::ToUpper(period);
  text::Scanner scanner(upper);
  if (!scanner.Take('P') || scanner.AtEnd()) return std::nullopt;
  const auto take = [&scanner](char unit) -> int64_t {
    text::Scanner trial = scanner;
    const int64_t sign = trial.Take('-') ? -1 : 1;
    int64_t value = trial.TakeNumber(1, 9);
    if (value < 0) return 0;
    if (unit == 'S') value = value * 1000 + (trial.Take('.') || trial.Take(',') ? trial.TakeFractionMicros() / 1000 : 0);
    if (!trial.Take(unit)) return 0;
    scanner = trial;
    return sign * value;
  };
  IsoPeriod read{take('Y'), take('M'), take('W') * 7};
  read.days += take('D');
  if (scanner.Take('T')) {
    read.millis = take('H') * kMillisPerHour;
    read.millis += take('M') * 60'000;
    read.millis += take('S');
  }
  return scanner.AtEnd() ? std::optional(read) : std::nullopt;
}

}  // namespace

std::optional<int64_t> LocalTime::Field(char letter) const {
  return tusk::java::DateField(tusk::java::DateDialect::kJodaTime, letter, {days, millis * 1000});
}

Result<LocalTime> LocalTimeOf(const Datetime& time) {
  if (std::abs(time.millis / kMillisPerDay) > kMaxDatetimeDays) return DatetimeOutOfRange();
  TUSK_ASSIGN(times::Zone::Period period, PeriodAt(time.zone, time.millis / 1000 - (time.millis % 1000 < 0 ? 1 : 0)));
  const int64_t local = time.millis + int64_t{period.offset_s} * 1000,
                days = local / kMillisPerDay - (local % kMillisPerDay < 0 ? 1 : 0);
  return LocalTime{text::CivilDateOf(days), days, local - days * kMillisPerDay, period.offset_s, std::move(period.abbreviation)};
}

Result<Datetime> InstantOf(int64_t days, int64_t millis, std::string_view zone, bool strict) {
  if (std::abs(days) > kMaxDatetimeDays) return DatetimeOutOfRange();
  const int64_t local_s = days * 86'400 + millis / 1000;
  const auto with_offset = [&](int64_t offset_s) {
    return Datetime{days * kMillisPerDay + millis - offset_s * 1000, std::string(zone)};
  };
  TUSK_ASSIGN(const times::Zone::Period before, PeriodAt(zone, local_s - 86'400));
  for (const int32_t offset_s : {before.offset_s, PeriodAt(zone, local_s + 86'400)->offset_s}) {
    if (PeriodAt(zone, local_s - offset_s)->offset_s == offset_s) return with_offset(offset_s);
  }
  if (strict) return InvalidArgument("the clocks of " + std::string(zone) + " skip this time");
  return with_offset(before.offset_s);
}

std::optional<std::string> TakeOffset(text::Scanner* scanner) {
  const std::optional<int32_t> offset_s = tusk::java::TakeJodaOffsetSeconds(scanner);
  if (!offset_s) return std::nullopt;
  return *offset_s == 0 ? "UTC" : OffsetText(*offset_s);
}

std::string OffsetText(int32_t offset_s) {
  const auto two_digits = [](int value) { return std::to_string(100 + value).substr(1); };
  return (offset_s < 0 ? "-" : "+") + two_digits(std::abs(offset_s) / 3600) + ":" + two_digits(std::abs(offset_s) / 60 % 60);
}

Result<Datetime> ParseDatetime(std::string_view text) {
  text::Scanner scanner(text);
  const std::optional<int64_t> days = TakeIsoDate(&scanner);
  std::optional<int64_t> millis = 0;
  std::optional<std::string> zone = "UTC";
  if (scanner.Take('T') || scanner.Take('t') || (text.size() - scanner.rest().size() == 10 && scanner.Take(' '))) {
    if (scanner.AtDigit()) millis = TakeIsoTime(&scanner);
    if (!scanner.AtEnd()) zone = TakeOffset(&scanner);
  }
  if (!days || !millis || !zone || !scanner.AtEnd())
    return InvalidArgument(strings::QuoteForMessage(text) +
                           " is not a datetime such as 2020-12-31T23:59:59Z; give ToDate a pattern");
  return InstantOf(*days, *millis, *zone, true);
}

Result<std::string> DatetimeText(const Datetime& time) {
  TUSK_ASSIGN(std::string written, FormatDatetime(time, "yyyy-MM-dd'T'HH:mm:ss.SSS"));
  const int32_t offset_s = LocalTimeOf(time)->offset_s;
  written += offset_s == 0 ? "Z" : OffsetText(offset_s);
  return offset_s % 60 == 0 ? written : written + ":" + std::to_string(100 + std::abs(offset_s) % 60).substr(1);
}

Result<int64_t> DatetimeField(const Datetime& time, char letter) {
  TUSK_ASSIGN(const LocalTime local, LocalTimeOf(time));
  const std::optional<int64_t> value = local.Field(letter);
  if (!value) return InvalidArgument("a datetime has no such field");
  return *value;
}

Result<Datetime> AddPeriod(const Datetime& time, std::string_view period, bool subtract) {
  const std::optional<IsoPeriod> read = ReadIsoPeriod(period);
  if (!read) return InvalidArgument(strings::QuoteForMessage(period) + " is not a duration such as P1Y2M3DT4H5M6S");
  const int64_t sign = subtract ? -1 : 1;
  TUSK_ASSIGN(const LocalTime local, LocalTimeOf(time));
  text::CivilDate date = local.date;
  // Years and months are added one after the other, and each may shorten the day of the month.
  for (const int64_t months : {sign * read->years * 12, sign * read->months}) {
    const text::CivilDate first = text::CivilDateOf(text::DaysOf({date.year, date.month + months, 1}));
    date = {first.year, first.month, std::min(date.day, text::DaysInMonth(first))};
  }
  Datetime moved = time;
  if (const int64_t days = text::DaysOf(date) + sign * read->days; days != local.days) {
    TUSK_ASSIGN(moved, InstantOf(days, local.millis, time.zone, false));
  }
  moved.millis += sign * read->millis;
  return moved;
}

Result<int64_t> WholeMonthsBetween(const Datetime& later, const Datetime& earlier) {
  TUSK_ASSIGN(LocalTime to, LocalTimeOf({later.millis, earlier.zone}));
  TUSK_ASSIGN(LocalTime from, LocalTimeOf(earlier));
  const bool is_negative = std::pair(to.days, to.millis) < std::pair(from.days, from.millis);
  if (is_negative) std::swap(to, from);
  const int64_t from_day = std::min(from.date.day, text::DaysInMonth(to.date));
  const int64_t months = (to.date.year - from.date.year) * 12 + to.date.month - from.date.month -
                         (std::pair(to.date.day, to.millis) < std::pair(from_day, from.millis) ? 1 : 0);
  return is_negative ? -months : months;
}

Result<Datetime> TruncateDatetime(const Datetime& time, char letter) {
  TUSK_ASSIGN(const LocalTime local, LocalTimeOf(time));
  const char day_within = letter == 'y' ? 'D' : letter == 'M' ? 'd' : letter == 'w' ? 'e' : '\0';
  const int64_t unit = letter == 's' ? 1000 : letter == 'm' ? 60'000 : letter == 'H' ? kMillisPerHour : kMillisPerDay;
  return InstantOf(local.days + 1 - local.Field(day_within).value_or(1), local.millis / unit * unit, time.zone, false);
}

}  // namespace tusk::sql::pig
