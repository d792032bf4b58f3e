// The expected texts are PostgreSQL 15's.
#include "sqlgateway/values/times/input.h"

#include <gtest/gtest.h>

#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/fields.h"
#include "sqlgateway/values/times/output.h"

namespace tusk::sql::times {
namespace {

template <class Value>
std::string TextOrCode(const Result<Value>& value) {
  if (!value.ok()) return FromStatus(value.status()).code;
  std::string text;
  AppendText(*value, Settings(), &text);
  return text;
}

Result<TimestampTz> InUtc(std::string_view text) {
  return ParseTimestampTz(text, Settings(), [] { return TimestampTz(); });
}

TEST(TimeInput, ReadsTheTwelveHourClockAndShortYears) {
  EXPECT_EQ(TextOrCode(InUtc("2024-07-01 10:00 PM")), "2024-07-01 22:00:00+00");
  EXPECT_EQ(TextOrCode(InUtc("2024-07-01 13:00 PM")), "22008");
  EXPECT_EQ(TextOrCode(InUtc("01/02/03")), "2003-01-02 00:00:00+00");
}

TEST(TimeInput, GivesAbbreviationsAndOffsetsTheirDefaultMeaning) {
  EXPECT_EQ(TextOrCode(InUtc("2024-07-01 10:00:00 BST")), "2024-07-01 09:00:00+00");
  EXPECT_EQ(TextOrCode(InUtc("2024-07-01 10:00:00 PST")), "2024-07-01 18:00:00+00");
  EXPECT_EQ(TextOrCode(InUtc("2024-01-01 10:00:00 +0100")), "2024-01-01 09:00:00+00");
}

TEST(TimeInput, SpillsTheFractionsOfAnInterval) {
  EXPECT_EQ(TextOrCode(ParseInterval("1.5 weeks ago")), "-10 days -12:00:00");
  EXPECT_EQ(TextOrCode(ParseInterval("P1Y2M3DT4H5M6.5S")), "1 year 2 mons 3 days 04:05:06.5");
}

TEST(TimeFields, TruncationKeepsTheRepeatedHourApart) {
  const ZoneReference pacific{Zone::FromPosix("PST8PDT,M3.2.0,M11.1.0")};
  EXPECT_EQ(TextOrCode(Truncate({Unit::kHour}, *InUtc("2023-11-05 08:40"), pacific)), "2023-11-05 08:00:00+00");
  EXPECT_EQ(TextOrCode(Truncate({Unit::kHour}, *InUtc("2023-11-05 09:40"), pacific)), "2023-11-05 09:00:00+00");
}

}  // namespace
}  // namespace tusk::sql::times
