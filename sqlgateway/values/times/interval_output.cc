#include <cstdlib>
#include <string_view>

#include "sqlgateway/values/times/output.h"

namespace tusk::sql::times {
namespace {

// 1 year 2 mons -3 days +04:05:06
void AppendPostgresInterval(Interval value, std::string* out) {
  const size_t begin = out->size();
  bool after_negative = false;
  const auto start_field = [&](int64_t count) {
    if (out->size() > begin) *out += ' ';
    if (count < 0 || after_negative) *out += count < 0 ? '-' : '+';
    after_negative = count < 0;
  };
  const auto field = [&](int64_t count, std::string_view unit) {
    if (count == 0) return;
    start_field(count);
    out->append(std::to_string(std::abs(count))).append(unit).append(count == 1 ? "" : "s");
  };
  field(value.months / 12, " year");
  field(value.months % 12, " mon");
  field(value.days, " day");
  if (value.micros == 0 && out->size() > begin) return;
  start_field(value.micros);
  AppendClock(value.micros, 2, out);
}

// @ 1 year 2 mons -3 days 4 hours 5 mins 6 secs ago
void AppendVerboseInterval(Interval value, std::string* out) {
  const int64_t first = value.months != 0 ? value.months : value.days != 0 ? value.days : value.micros;
  const int sign = first < 0 ? -1 : 1;
  *out += first == 0 ? "@ 0" : "@";
  const auto field = [&](int64_t count, std::string_view unit) {
    if (count != 0) out->append(" ").append(std::to_string(count * sign)).append(unit).append(count * sign == 1 ? "" : "s");
  };
  field(value.months / 12, " year");
  field(value.months % 12, " mon");
  field(value.days, " day");
  field(value.micros / kMicrosPerHour, " hour");
  field(value.micros / kMicrosPerMinute % 60, " min");
  if (const int64_t micros = value.micros % kMicrosPerMinute * sign; micros != 0) {
    *out += micros < 0 ? " -" : " ";
    AppendSeconds(micros, 1, out);
    *out += std::abs(micros) == kMicrosPerSecond ? " sec" : " secs";
  }
  if (sign < 0) *out += " ago";
}

// 1-2 or 3 4:05:06. An interval that the standard cannot express has all fields, with signs: +1-2 -3 +4:05:06.
void AppendStandardInterval(Interval value, std::string* out) {
  const bool negative = value.months < 0 || value.days < 0 || value.micros < 0;
  const bool positive = value.months > 0 || value.days > 0 || value.micros > 0;
  const std::string months = std::to_string(std::abs(value.months / 12)) + '-' + std::to_string(std::abs(value.months % 12));
  const std::string days = std::to_string(std::abs(int64_t{value.days}));
  if (!negative && !positive) return out->push_back('0');
  if ((negative && positive) || (value.months != 0 && (value.days != 0 || value.micros != 0))) {
    out->append(value.months < 0 ? "-" : "+").append(months).append(value.days < 0 ? " -" : " +").append(days);
    *out += value.micros < 0 ? " -" : " +";
    return AppendClock(value.micros, 1, out);
  }
  if (negative) *out += '-';
  if (value.months != 0) return void(*out += months);
  if (value.days != 0) *out += days + ' ';
  AppendClock(value.micros, 1, out);
}

// P1Y2M-3DT4H5M6S
void AppendIsoInterval(Interval value, std::string* out) {
  if (value.months == 0 && value.days == 0 && value.micros == 0) return void(*out += "PT0S");
  const auto field = [out](int64_t count, char designator) {
    if (count != 0) *out += std::to_string(count) + designator;
  };
  *out += 'P';
  field(value.months / 12, 'Y');
  field(value.months % 12, 'M');
  field(value.days, 'D');
  if (value.micros != 0) *out += 'T';
  field(value.micros / kMicrosPerHour, 'H');
  field(value.micros / kMicrosPerMinute % 60, 'M');
  if (value.micros % kMicrosPerMinute == 0) return;
  if (value.micros < 0) *out += '-';
  AppendSeconds(value.micros % kMicrosPerMinute, 1, out);
  *out += 'S';
}

}  // namespace

void AppendText(Interval value, const Settings& settings, std::string* out) {
  switch (settings.interval_style) {
    case IntervalStyle::kPostgres: return AppendPostgresInterval(value, out);
    case IntervalStyle::kPostgresVerbose: return AppendVerboseInterval(value, out);
    case IntervalStyle::kSqlStandard: return AppendStandardInterval(value, out);
    case IntervalStyle::kIso8601: return AppendIsoInterval(value, out);
  }
}

}  // namespace tusk::sql::times
