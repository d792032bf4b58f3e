// Texts of timestamps, intervals, patterns and time zones. A value that is accepted survives being written and read again.
#include <glog/logging.h>

#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/output.h"
#include "sqlgateway/values/times/patterns.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"2024-07-01 10:00:00.5+02",
          "Jan 8, 99 10:00 PM PST BC",
          "J2451187",
          "-1 years +3 days -04:05:06.789",
          "P1Y2M3DT4H5M6.5S",
          "CET-1CEST,M3.5.0,J300/3",
          "2024 Jul 01 10:00|YYYY Mon DD HH24:MI"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace times = tusk::sql::times;
  const std::string_view text = tusk::fuzz::View(data, size);
  const times::Settings settings;
  const times::Now now = [] { return times::TimestampTz(); };
  if (const auto value = times::ParseTimestampTz(text, settings, now); value.ok()) {
    std::string written;
    times::AppendText(*value, settings, &written);
    CHECK_EQ(times::ParseTimestampTz(written, settings, now)->micros, value->micros) << text;
  }
  // As in PostgreSQL, the text of the smallest time cannot be read.
  if (const auto value = times::ParseInterval(text); value.ok() && value->micros != INT64_MIN) {
    std::string written;
    times::AppendText(*value, settings, &written);
    const times::Interval again = *times::ParseInterval(written);
    CHECK(again.months == value->months && again.days == value->days && again.micros == value->micros) << text;
  }
  const times::Pattern pattern = times::ParsePattern(text.substr(text.find('|') + 1));
  if (const auto value = times::TimestampFromPattern(text, pattern, settings.zone); value.ok())
    CHECK(times::ToChar(*value, pattern, *times::Utc()).ok()) << text;
  for (const times::ZonePtr& zone : {times::Zone::FromPosix(text), times::Zone::FromTzif("", text)}) {
    if (zone) CHECK_LT(std::abs(zone->OffsetOfLocal(1'700'000'000)), 8 * 86'400) << text;
  }
  return 0;
}
