#include "ingest/write_api/rows/civil_time.h"

#include "common/text/calendar.h"
#include "common/text/scanner.h"

namespace tusk::sql::ingest {
namespace {

constexpr int64_t kMissingField = text::Scanner::kMissing;

// BigQuery has no year 0.
std::optional<int64_t> DaysOf(int64_t year, int64_t month, int64_t day) {
  return year == 0 ? std::nullopt : text::DaysFromCivil(year, month, day);
}

std::optional<int64_t> TakeCivilDate(text::Scanner& in) {
  const int64_t year = in.TakeNumber(4, 4);
  const int64_t month = in.Take('-') ? in.TakeNumber(1, 2) : kMissingField;
  const int64_t day = in.Take('-') ? in.TakeNumber(1, 2) : kMissingField;
  return DaysOf(year, month, day);
}

std::optional<int64_t> TakeCivilTime(text::Scanner& in) {
  const int64_t hour = in.TakeNumber(1, 2);
  const int64_t minute = in.Take(':') ? in.TakeNumber(1, 2) : kMissingField;
  const int64_t second = in.Take(':') ? in.TakeNumber(1, 2) : 0;
  return text::MicrosOfDay(hour, minute, second, in.Take('.') || in.Take(',') ? in.TakeFractionMicros() : 0);
}

// Returns the microseconds by which the zone is ahead of UTC.
std::optional<int64_t> TakeUtcOffset(text::Scanner& in) {
  in.Take(' ');
  if (in.Take('Z') || in.Take('z') || in.Take("UTC")) return 0;
  const bool west = in.Take('-');
  if (!west && !in.Take('+')) return std::nullopt;
  const int64_t hours = in.TakeNumber(1, 2);
  const int64_t minutes = in.Take(':') || !in.AtEnd() ? in.TakeNumber(2, 2) : 0;
  const auto offset = text::MicrosOfDay(hours, minutes, 0, 0);
  return offset && west ? -*offset : offset;
}

}  // namespace

std::optional<int64_t> ParseDate(std::string_view text) {
  text::Scanner in(text);
  const auto days = TakeCivilDate(in);
  return in.AtEnd() ? days : std::nullopt;
}

std::optional<int64_t> ParseTime(std::string_view text) {
  text::Scanner in(text);
  const auto micros = TakeCivilTime(in);
  return in.AtEnd() ? micros : std::nullopt;
}

std::optional<int64_t> ParseDatetime(std::string_view text, bool zone) {
  text::Scanner in(text);
  const auto days = TakeCivilDate(in);
  const auto micros = in.Take(' ') || in.Take('T') || in.Take('t') ? TakeCivilTime(in) : 0;
  const auto ahead = zone && !in.AtEnd() ? TakeUtcOffset(in) : 0;
  if (!days || !micros || !ahead || !in.AtEnd()) return std::nullopt;
  return *days * text::kDayMicros + *micros - *ahead;
}

std::optional<int64_t> UnpackTime(int64_t packed) {
  return text::MicrosOfDay(packed >> 32, packed >> 26 & 63, packed >> 20 & 63, packed & 0xFFFFF);
}

std::optional<int64_t> UnpackDatetime(int64_t packed) {
  const auto days = DaysOf(packed >> 46, packed >> 42 & 15, packed >> 37 & 31),
             micros = UnpackTime(packed & ((int64_t{1} << 37) - 1));
  if (!days || !micros) return std::nullopt;
  return *days * text::kDayMicros + *micros;
}

}  // namespace tusk::sql::ingest
