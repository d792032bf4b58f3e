#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/conversions.h"
#include "sqlgateway/values/times/datetime_reader.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::times {
namespace {

// Returns the number with `size` digits at this position if it is at most `most`, and otherwise -1.
int DigitsAt(std::string_view input, size_t position, size_t size, int most) {
  if (position + size > input.size()) return -1;
  int number = 0;
  for (size_t i = position; i < position + size; ++i) {
    if (!text::IsDigit(input[i])) return -1;
    number = number * 10 + (input[i] - '0');
  }
  return number <= most ? number : -1;
}

// Most loaded values have the form yyyy-mm-dd[ hh:mm:ss[.ffffff][Z|+hh[:mm]]], which this reads without allocating.
// It returns false for anything else, valid or not.
bool ReadIsoQuickly(std::string_view input, DatetimeFields* fields) {
  const CivilDate date{DigitsAt(input, 0, 4, 9999), DigitsAt(input, 5, 2, 12), DigitsAt(input, 8, 2, 31)};
  if (date.year < 1 || date.month < 1 || date.day < 1 || date.day > DaysInMonth(date.year, date.month)) return false;
  if (input[4] != '-' || input[7] != '-') return false;
  fields->days = DaysOf(date);
  if (input.size() == 10) return true;
  const int hour = DigitsAt(input, 11, 2, 23), minute = DigitsAt(input, 14, 2, 59), second = DigitsAt(input, 17, 2, 59);
  if (hour < 0 || minute < 0 || second < 0) return false;
  if ((input[10] != ' ' && input[10] != 'T') || input[13] != ':' || input[16] != ':') return false;
  fields->micros = hour * kMicrosPerHour + minute * kMicrosPerMinute + second * kMicrosPerSecond;
  input.remove_prefix(19);
  if (Take(&input, '.')) {
    int64_t unit = kMicrosPerSecond;
    for (const char digit : TakeDigits(&input)) fields->micros += (digit - '0') * (unit /= 10);
    if (unit == 0) return false;
  }
  if (input.empty()) return true;
  fields->zone.emplace();
  if (input == "Z") return true;
  const int hours = DigitsAt(input, 1, 2, 15);
  const int minutes = input.size() == 3 ? 0 : input.size() == 6 && input[3] == ':' ? DigitsAt(input, 4, 2, 59) : -1;
  fields->zone->offset_s = (hours * 3600 + minutes * 60) * (input[0] == '-' ? -1 : 1);
  return hours >= 0 && minutes >= 0 && (input[0] == '+' || input[0] == '-');
}

Result<DatetimeFields> ReadWithDate(std::string_view input, std::string_view type_name, const Settings& settings,
                                    const Now& now) {
  if (DatetimeFields fields; ReadIsoQuickly(input, &fields)) return fields;
  return ReadDatetime(input, false, type_name, settings, now);
}

// Adds the text to an error about the range.
template <class Value>
Result<Value> NamingInput(Result<Value> value, std::string_view input) {
  if (value.ok()) return value;
  SqlError error = FromStatus(value.status());
  error.message += ": \"" + std::string(text::Trim(input).substr(0, 200)) + "\"";
  return ToStatus(error);
}

}  // namespace

Result<Date> ParseDate(std::string_view input, const Settings& settings, const Now& now) {
  TUSK_ASSIGN(const DatetimeFields fields, ReadWithDate(input, "date", settings, now));
  if (fields.infinity != 0) return Date{fields.infinity * kInfiniteDays};
  return NamingInput(CheckedDate(*fields.days), input);
}

Result<Time> ParseTime(std::string_view input, const Settings& settings, const Now& now) {
  TUSK_ASSIGN(const DatetimeFields fields, ReadDatetime(input, true, "time", settings, now));
  return Time{fields.micros};
}

Result<TimeTz> ParseTimeTz(std::string_view input, const Settings& settings, const Now& now) {
  TUSK_ASSIGN(const DatetimeFields fields, ReadDatetime(input, true, "time with time zone", settings, now));
  const ZoneReference& zone = fields.zone ? *fields.zone : settings.zone;
  if (!zone.zone) return CheckedTimeTz(fields.micros, zone.offset_s);
  const int64_t days = fields.days ? *fields.days : LocalTimeOf(now(), settings.zone).days;
  return CheckedTimeTz(fields.micros,
                       zone.OffsetOfLocal(days * (kMicrosPerDay / kMicrosPerSecond) + fields.micros / kMicrosPerSecond));
}

Result<Timestamp> ParseTimestamp(std::string_view input, const Settings& settings, const Now& now) {
  TUSK_ASSIGN(const DatetimeFields fields, ReadWithDate(input, "timestamp", settings, now));
  if (fields.infinity != 0) return Timestamp{fields.infinity * kInfiniteMicros};
  return NamingInput(CheckedTimestamp(Wide{*fields.days} * kMicrosPerDay + fields.micros), input);
}

Result<TimestampTz> ParseTimestampTz(std::string_view input, const Settings& settings, const Now& now) {
  TUSK_ASSIGN(const DatetimeFields fields, ReadWithDate(input, "timestamp with time zone", settings, now));
  if (fields.infinity != 0) return TimestampTz{fields.infinity * kInfiniteMicros};
  return NamingInput(InstantOf(*fields.days, fields.micros, fields.zone ? *fields.zone : settings.zone), input);
}

}  // namespace tusk::sql::times
