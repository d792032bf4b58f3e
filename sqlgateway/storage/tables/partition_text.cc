#include "sqlgateway/storage/tables/partition_text.h"

#include <algorithm>

#include "common/text/calendar.h"
#include "common/text/scanner.h"

namespace tusk::sql::tables {

namespace {

std::optional<int64_t> TakeDate(text::Scanner& in) {
  constexpr int64_t kMissing = text::Scanner::kMissing;
  const int64_t year = in.TakeNumber(4, 4);
  const int64_t month = in.Take('-') ? in.TakeNumber(2, 2) : kMissing;
  const int64_t day = in.Take('-') ? in.TakeNumber(2, 2) : kMissing;
  return text::DaysFromCivil(year, month, day);
}

// Returns microseconds. The fields may exceed their usual range, since SQL has 24:00:00.
std::optional<int64_t> TakeTimeOfDay(text::Scanner& in) {
  constexpr int64_t kMissing = text::Scanner::kMissing;
  const int64_t hours = in.TakeNumber(2, 2);
  const int64_t minutes = in.Take(':') ? in.TakeNumber(2, 2) : kMissing;
  const int64_t seconds = in.Take(':') ? in.TakeNumber(2, 2) : kMissing;
  const int64_t micros = in.Take('.') ? in.TakeFractionMicros() : 0;
  if (std::min({hours, minutes, seconds, micros}) == kMissing) return std::nullopt;
  return ((hours * 60 + minutes) * 60 + seconds) * text::kSecondMicros + micros;
}

// Returns the microseconds by which the zone is ahead of UTC.
std::optional<int64_t> TakeZone(text::Scanner& in) {
  if (in.Take('Z')) return 0;
  const bool west = in.Take('-');
  if (!west && !in.Take('+')) return std::nullopt;
  const int64_t hours = in.TakeNumber(2, 2);
  if (hours == text::Scanner::kMissing) return std::nullopt;
  in.Take(':');
  const int64_t offset = (hours * 60 + std::max<int64_t>(in.TakeNumber(2, 2), 0)) * 60 * text::kSecondMicros;
  return west ? -offset : offset;
}

std::optional<std::string> TimeForm(std::string_view value, bool has_zone) {
  text::Scanner in(value);
  const auto days = TakeDate(in);
  if (!days || (!in.Take(' ') && !in.Take('T'))) return std::nullopt;
  const auto time = TakeTimeOfDay(in);
  const auto zone = has_zone && !in.AtEnd() ? TakeZone(in) : 0;
  if (!time || !zone || !in.AtEnd()) return std::nullopt;
  const int64_t micros = *days * text::kDayMicros + *time - *zone;
  return has_zone ? text::FormatDatetime(micros) + "Z" : text::FormatDatetime(micros, ' ');
}

std::optional<std::string> FormOf(std::string_view type, std::string_view value) {
  if (type == "timestamp" || type == "timestamp_ntz") return TimeForm(value, type == "timestamp");
  if (type == "date") {
    text::Scanner in(value);
    return TakeDate(in) && in.AtEnd() ? std::optional(std::string(value)) : std::nullopt;
  }
  if (type == "boolean" && value != "true" && value != "false") return std::nullopt;
  return std::string(value);
}

}  // namespace

Result<std::optional<std::string>> PartitionText(std::string_view type, std::string_view value) {
  if (value.empty()) return std::optional<std::string>();
  std::optional<std::string> text = FormOf(type, value);
  if (text) return text;
  return InvalidArgument("a table cannot be divided by the " + std::string(type) + " " + std::string(value) +
                         ": the log has no form for it");
}

}  // namespace tusk::sql::tables
