// Applies Joda-Time's patterns to Pig's datetimes.
#include <chrono>

#include "common/base/try.h"
#include "common/java/joda_parser.h"
#include "common/text/calendar.h"
#include "sqlgateway/tools/pig/functions/local_time.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::pig {

using tusk::java::DateDialect;
using tusk::java::DatePattern;

Result<std::string> FormatDatetime(const Datetime& time, std::string_view pattern) {
  TUSK_ASSIGN(const DatePattern compiled, DatePattern::Compile(pattern, DateDialect::kJodaTime, /*for_parsing=*/false));
  TUSK_ASSIGN(const LocalTime local, LocalTimeOf(time));
  return compiled.Format({local.days, local.millis * 1000, local.offset_s, time.zone, local.abbreviation});
}

Result<Datetime> ParseDatetime(std::string_view text, std::string_view pattern, std::string_view zone) {
  TUSK_ASSIGN(const DatePattern compiled, DatePattern::Compile(pattern, DateDialect::kJodaTime, /*for_parsing=*/true));
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  const int64_t year = text::CivilDateOf(today.time_since_epoch().count()).year;
  const auto read = tusk::java::ParseJodaTime(compiled, text, zone.empty() ? "UTC" : zone, year);
  if (!read)
    return InvalidArgument(strings::QuoteForMessage(text) + " is not a datetime with the pattern " +
                           strings::QuoteForMessage(pattern));
  const Result<Datetime> instant = InstantOf(read->days, read->millis, read->zone, true);
  if (!instant.ok()) return instant.status().WithContext(strings::QuoteForMessage(text));
  Datetime time = *instant;
  if (!zone.empty() || time.zone.find('/') == std::string::npos) time.zone = zone.empty() ? "UTC" : zone;
  TUSK_TRY(LocalTimeOf(time));
  return time;
}

}  // namespace tusk::sql::pig
