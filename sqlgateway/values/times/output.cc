#include "sqlgateway/values/times/output.h"

#include <charconv>
#include <cstdlib>

#include "common/text/calendar.h"

namespace tusk::sql::times {
namespace {

using DateFormat = DateStyle::Format;

void AppendInfinity(bool negative, std::string* out) { *out += negative ? "-infinity" : "infinity"; }

void AppendEra(const CivilDate& date, std::string* out) {
  if (date.year <= 0) *out += " BC";
}

void AppendOffset(int32_t offset_s, bool always_minutes, std::string* out) {
  const Clock clock(std::abs(offset_s) * kMicrosPerSecond);
  *out += offset_s < 0 ? '-' : '+';
  AppendPadded(clock.hour, 2, out);
  if (!always_minutes && clock.minute == 0 && clock.second == 0) return;
  *out += ':';
  AppendPadded(clock.minute, 2, out);
  if (clock.second == 0) return;
  *out += ':';
  AppendPadded(clock.second, 2, out);
}

void AppendNumericDate(const CivilDate& date, DateStyle style, std::string* out) {
  const char separator = style.format == DateFormat::kSql ? '/' : style.format == DateFormat::kGerman ? '.' : '-';
  const bool iso = style.format == DateFormat::kIso;
  const bool day_first = !iso && (style.format == DateFormat::kGerman || style.order == DateStyle::Order::kDmy);
  if (iso) {
    AppendPadded(YearOfEra(date.year), 4, out);
    *out += separator;
  }
  AppendPadded(day_first ? date.day : date.month, 2, out);
  *out += separator;
  AppendPadded(day_first ? date.month : date.day, 2, out);
  if (iso) return;
  *out += separator;
  AppendPadded(YearOfEra(date.year), 4, out);
}

// `period` is null for a timestamp without a time zone.
void AppendTimestamp(int64_t micros, const Zone::Period* period, DateStyle style, bool xsd, std::string* out) {
  const CivilTime local = CivilTimeOf(micros, period != nullptr ? period->offset_s : 0);
  if (style.format == DateFormat::kPostgres) {
    std::string day;
    AppendPadded(local.date.day, 2, &day);
    const std::string month(text::kMonthNames[local.date.month - 1].substr(0, 3));
    *out += kWeekdayNames[Weekday(local.days)].substr(0, 3);
    *out += ' ' + (style.order == DateStyle::Order::kDmy ? day + ' ' + month : month + ' ' + day) + ' ';
    AppendClock(local.micros, 2, out);
    *out += ' ';
    AppendPadded(YearOfEra(local.date.year), 4, out);
  } else {
    AppendNumericDate(local.date, style, out);
    *out += xsd ? 'T' : ' ';
    AppendClock(local.micros, 2, out);
  }
  if (period != nullptr && style.format == DateFormat::kIso) {
    AppendOffset(period->offset_s, xsd, out);
  } else if (period != nullptr) {
    *out += ' ' + period->abbreviation.substr(0, 10);
  }
  AppendEra(local.date, out);
}

void AppendDate(Date value, DateStyle style, std::string* out) {
  if (!value.finite()) return AppendInfinity(value.days < 0, out);
  const CivilDate date = CivilDateOf(value.days);
  AppendNumericDate(date, style, out);
  AppendEra(date, out);
}

}  // namespace

void AppendPadded(int64_t number, size_t digits, std::string* out) {
  char buffer[24];
  const char* const end = std::to_chars(buffer, buffer + sizeof buffer, number).ptr;
  const char* const begin = buffer + (number < 0);
  const auto size = static_cast<size_t>(end - begin);
  if (number < 0) *out += '-';
  if (size < digits) out->append(digits - size, '0');
  out->append(begin, size);
}

void AppendSeconds(int64_t micros, size_t digits, std::string* out) {
  AppendPadded(std::abs(micros / kMicrosPerSecond), digits, out);
  if (micros % kMicrosPerSecond == 0) return;
  *out += '.';
  AppendPadded(std::abs(micros % kMicrosPerSecond), 6, out);
  while (out->back() == '0') out->pop_back();
}

void AppendClock(int64_t micros, size_t hour_digits, std::string* out) {
  AppendPadded(std::abs(micros / kMicrosPerHour), hour_digits, out);
  *out += ':';
  AppendPadded(std::abs(micros / kMicrosPerMinute % 60), 2, out);
  *out += ':';
  AppendSeconds(micros % kMicrosPerMinute, 2, out);
}

void AppendText(Date value, const Settings& settings, std::string* out) { AppendDate(value, settings.date_style, out); }

void AppendText(Time value, const Settings& /*settings*/, std::string* out) { AppendClock(value.micros, 2, out); }

void AppendText(TimeTz value, const Settings& /*settings*/, std::string* out) {
  AppendClock(value.micros, 2, out);
  AppendOffset(value.offset_s, false, out);
}

void AppendText(Timestamp value, const Settings& settings, std::string* out) {
  if (!value.finite()) return AppendInfinity(value.micros < 0, out);
  AppendTimestamp(value.micros, nullptr, settings.date_style, false, out);
}

void AppendText(TimestampTz value, const Settings& settings, std::string* out) {
  if (!value.finite()) return AppendInfinity(value.micros < 0, out);
  AppendTimestamp(value.micros, &settings.zone.zone->At(FloorDivide(value.micros, kMicrosPerSecond)), settings.date_style, false,
                  out);
}

void AppendXsd(Date value, std::string* out) { AppendDate(value, {}, out); }

void AppendXsd(Timestamp value, std::string* out) {
  if (!value.finite()) return AppendInfinity(value.micros < 0, out);
  AppendTimestamp(value.micros, nullptr, {}, true, out);
}

void AppendXsd(TimestampTz value, const ZoneReference& zone, std::string* out) {
  if (!value.finite()) return AppendInfinity(value.micros < 0, out);
  const Zone::Period period{zone.OffsetAt(FloorDivide(value.micros, kMicrosPerSecond))};
  AppendTimestamp(value.micros, &period, {}, true, out);
}

}  // namespace tusk::sql::times
