#include "ingest/write_api/rows/civil_time.h"

#include <chrono>
#include <cstdio>

namespace tusk::sql::ingest {
namespace {

constexpr int64_t kSecondMicros = 1'000'000;

std::optional<int64_t> DaysOf(int64_t year, int64_t month, int64_t day) {
  if (year < 1 || year > 9999 || month < 1 || day < 1) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)),
                                         std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day))};
  if (!date.ok()) return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch().count();
}

std::optional<int64_t> MicrosOf(int64_t hour, int64_t minute, int64_t second, int64_t micros) {
  if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 59 || micros < 0 || micros >= kSecondMicros)
    return std::nullopt;
  return ((hour * 60 + minute) * 60 + second) * kSecondMicros + micros;
}

// Takes its parts off the front of a text.
class CivilText {
 public:
  explicit CivilText(std::string_view text) : rest_(text) {}
  bool AtEnd() const { return rest_.empty(); }
  bool Take(std::string_view word) {
    const bool there = rest_.starts_with(word);
    if (there) rest_.remove_prefix(word.size());
    return there;
  }

  std::optional<int64_t> Date() {
    const int64_t year = Digits(4, 4), month = Take("-") ? Digits(1, 2) : -1, day = Take("-") ? Digits(1, 2) : -1;
    return DaysOf(year, month, day);
  }
  std::optional<int64_t> Time() {
    const int64_t hour = Digits(1, 2), minute = Take(":") ? Digits(1, 2) : -1, second = Take(":") ? Digits(1, 2) : 0;
    return MicrosOf(hour, minute, second, Take(".") || Take(",") ? Fraction() : 0);
  }
  // How far it is ahead of UTC.
  std::optional<int64_t> Zone() {
    Take(" ");
    if (Take("Z") || Take("z") || Take("UTC")) return 0;
    const bool behind = Take("-");
    if (!behind && !Take("+")) return std::nullopt;
    const int64_t hours = Digits(1, 2), minutes = Take(":") || !AtEnd() ? Digits(2, 2) : 0;
    const auto ahead = MicrosOf(hours, minutes, 0, 0);
    return ahead && behind ? -*ahead : ahead;
  }

 private:
  bool AtDigit() const { return !rest_.empty() && rest_.front() >= '0' && rest_.front() <= '9'; }
  int64_t Digits(size_t least, size_t most) {  // -1: too few
    int64_t number = 0;
    size_t count = 0;
    for (; count < most && AtDigit(); ++count, rest_.remove_prefix(1)) number = number * 10 + (rest_.front() - '0');
    return count < least ? -1 : number;
  }
  int64_t Fraction() {  // what is finer than a microsecond is cut off
    if (!AtDigit()) return -1;
    int64_t micros = 0;
    for (int64_t worth = kSecondMicros / 10; AtDigit(); worth /= 10) micros += worth * Digits(1, 1);
    return micros;
  }

  std::string_view rest_;
};

}  // namespace

std::optional<int64_t> ParseDate(std::string_view text) {
  CivilText in(text);
  const auto days = in.Date();
  return in.AtEnd() ? days : std::nullopt;
}

std::optional<int64_t> ParseTime(std::string_view text) {
  CivilText in(text);
  const auto micros = in.Time();
  return in.AtEnd() ? micros : std::nullopt;
}

std::optional<int64_t> ParseDatetime(std::string_view text, bool zone) {
  CivilText in(text);
  const auto days = in.Date();
  const auto micros = in.Take(" ") || in.Take("T") || in.Take("t") ? in.Time() : 0;
  const auto ahead = zone && !in.AtEnd() ? in.Zone() : 0;
  if (!days || !micros || !ahead || !in.AtEnd()) return std::nullopt;
  return *days * kDayMicros + *micros - *ahead;
}

std::optional<int64_t> UnpackTime(int64_t packed) {
  return MicrosOf(packed >> 32, packed >> 26 & 63, packed >> 20 & 63, packed & 0xFFFFF);
}

std::optional<int64_t> UnpackDatetime(int64_t packed) {
  const auto days = DaysOf(packed >> 46, packed >> 42 & 15, packed >> 37 & 31),
             micros = UnpackTime(packed & ((int64_t{1} << 37) - 1));
  if (!days || !micros) return std::nullopt;
  return *days * kDayMicros + *micros;
}

int64_t DayOf(int64_t micros) { return micros / kDayMicros - (micros % kDayMicros < 0 ? 1 : 0); }

std::string DateText(int64_t days) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
  char text[24];
  std::snprintf(text, sizeof text, "%04d-%02u-%02u", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                static_cast<unsigned>(date.day()));
  return text;
}

std::string TimeOfDayText(int64_t micros) {
  const auto seconds = static_cast<int>(micros / kSecondMicros);
  char text[48];
  std::snprintf(text, sizeof text, "%02d:%02d:%02d.%06d", seconds / 3600, seconds / 60 % 60, seconds % 60,
                static_cast<int>(micros % kSecondMicros));
  return text;
}

std::string DatetimeText(int64_t micros) {
  return DateText(DayOf(micros)) + "T" + TimeOfDayText(micros - DayOf(micros) * kDayMicros);
}

}  // namespace tusk::sql::ingest
