#include "workflow/schedule/local_time.h"

#include <algorithm>
#include <cstdlib>

#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/values/times/zone_database.h"

namespace tusk::flow {
namespace {

// In `shape`, 0 stands for any digit.
bool HasShape(std::string_view text, std::string_view shape) {
  return std::equal(text.begin(), text.end(), shape.begin(), shape.end(),
                    [](char c, char wanted) { return wanted == '0' ? text::IsDigit(c) : c == wanted; });
}

int64_t DigitsAt(std::string_view text, size_t at, size_t count) {
  int64_t number = 0;
  for (const char c : text.substr(at, count)) number = number * 10 + (c - '0');
  return number;
}

// Writes 02:00, or 02:00:30.
std::string ClockText(int64_t seconds) {
  return text::FormatTimeOfDay(seconds * text::kSecondMicros).substr(0, seconds % 60 == 0 ? 5 : 8);
}

}  // namespace

Result<ZonePtr> NamedZone(std::string_view name) {
  ZonePtr zone = sql::times::FindZone(name);
  // FindZone also reads POSIX specifications, in which UTC+9 is nine hours west of Greenwich.
  const bool looks_like_offset = name.find_first_of("0123456789") != name.npos && !text::StartsWithIgnoreCase(name, "Etc/");
  if (zone != nullptr && (zone->has_history() || !looks_like_offset)) return zone;
  return InvalidArgument("unknown time zone \"" + std::string(name) +
                         "\"; use a name of the time zone database (package tzdata), such as Asia/Seoul or UTC");
}

int64_t ToLocal(int64_t time_s, const Zone& zone) { return time_s + zone.At(time_s).offset_s; }

int64_t FromLocal(int64_t local_s, const Zone& zone) {
  // No offset is as large as a day, and no zone has changed twice in two days.
  int64_t early = local_s - zone.At(local_s - kDaySeconds).offset_s, late = local_s - zone.At(local_s + kDaySeconds).offset_s;
  if (early > late) std::swap(early, late);
  if (ToLocal(early, zone) == local_s) return early;
  if (ToLocal(late, zone) == local_s) return late;
  while (late - early > 1) {
    const int64_t middle = early + (late - early) / 2;
    (ToLocal(middle, zone) < local_s ? early : late) = middle;
  }
  return late;
}

std::string FormatTime(int64_t time_s, const Zone& zone) {
  const int64_t local_s = ToLocal(time_s, zone), days = DaysOf(local_s), offset_s = local_s - time_s;
  const std::string offset = offset_s == 0 ? "Z" : (offset_s < 0 ? "-" : "+") + ClockText(std::abs(offset_s));
  return text::FormatDate(days) + "T" + ClockText(local_s - days * kDaySeconds) + offset;
}

Result<TimeSpan> ParseTime(std::string_view text, const Zone& zone) {
  const Status malformed = InvalidArgument(
      "\"" + std::string(text) + "\" is not a date or a time; write 2026-01-31, 2026-01-31T02:00 or 2026-01-31T02:00+09:00");
  if (!HasShape(text.substr(0, 10), "0000-00-00")) return malformed;
  const auto days = text::DaysFromCivil(DigitsAt(text, 0, 4), DigitsAt(text, 5, 2), DigitsAt(text, 8, 2));
  if (!days) return malformed;
  const int64_t midnight_s = *days * kDaySeconds;
  if (text.size() == 10) return TimeSpan{FromLocal(midnight_s, zone), FromLocal(midnight_s + kDaySeconds, zone)};
  if (text[10] != 'T' && text[10] != ' ') return malformed;

  std::string_view rest = text.substr(11);
  const auto take_clock = [&rest]() -> std::optional<int64_t> {
    const bool has_seconds = HasShape(rest.substr(0, 8), "00:00:00");
    if (!HasShape(rest.substr(0, 5), "00:00")) return std::nullopt;
    const auto micros = text::MicrosOfDay(DigitsAt(rest, 0, 2), DigitsAt(rest, 3, 2), has_seconds ? DigitsAt(rest, 6, 2) : 0, 0);
    rest.remove_prefix(has_seconds ? 8 : 5);
    return micros ? std::optional(*micros / text::kSecondMicros) : std::nullopt;
  };
  const auto clock_s = take_clock();
  if (!clock_s) return malformed;
  int64_t time_s = midnight_s + *clock_s;
  if (rest.empty()) {
    time_s = FromLocal(time_s, zone);
  } else if (rest != "Z") {
    const char sign = rest.front();
    rest.remove_prefix(1);
    const auto offset_s = take_clock();
    if ((sign != '+' && sign != '-') || !offset_s || !rest.empty()) return malformed;
    time_s += sign == '+' ? -*offset_s : *offset_s;
  }
  return TimeSpan{time_s, time_s + 1};
}

Result<TimeSpan> ParseTimeWithoutZone(std::string_view text) {
  constexpr size_t kDateBytes = 10;
  if (text.find_first_of("Z+-", kDateBytes) != text.npos) return ParseTime(text, *Zone::Utc());
  return InvalidArgument(
      "cannot read \"" + std::string(text) + "\" in the flow's time zone, because this machine lacks the zone or " +
      "the flow is unreadable; install tzdata, or give a time with its offset, such as 2026-01-31T02:00+09:00");
}

}  // namespace tusk::flow
