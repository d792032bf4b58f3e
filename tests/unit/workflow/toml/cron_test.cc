// tests/system/workflows/test_oracles.py compares many more Unix expressions with croniter and zoneinfo.
#include "workflow/schedule/cron.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::flow {
namespace {

// Returns the first times, without their year.
std::string CronTimes(std::string_view expression, CronDialect dialect, std::string_view from, int count,
                      std::string_view zone_name = "UTC") {
  const ZonePtr zone = NamedZone(zone_name).value();
  const Result<Cron> cron = Cron::Parse(expression, dialect);
  if (!cron.ok()) return cron.status().message();
  std::string text;
  for (int64_t time_s = ParseTime(from, *zone).value().begin_s - 1; count > 0; --count) {
    time_s = cron->Next(time_s, *zone).value();
    text += FormatTime(time_s, *zone).substr(5) + (count > 1 ? " " : "");
  }
  return text;
}

constexpr auto kUnix = CronDialect::kUnix, kQuartz = CronDialect::kQuartz;

TEST(Cron, ASkippedTimeRunsWhenTheGapEndsAndARepeatedOneOnce) {
  constexpr std::string_view kZone = "America/Los_Angeles";
  EXPECT_EQ(CronTimes("0,30 2 * * *", kUnix, "2024-03-10", 2, kZone), "03-10T03:00-07:00 03-11T02:00-07:00");
  EXPECT_EQ(CronTimes("30 1 * * *", kUnix, "2024-11-03", 2, kZone), "11-03T01:30-07:00 11-04T01:30-08:00");
  EXPECT_EQ(CronTimes("0 12 * * *", kUnix, "2011-12-29", 3, "Pacific/Apia"),
            "12-29T12:00-10:00 12-31T00:00+14:00 12-31T12:00+14:00");
}

TEST(Cron, AnHourlyScheduleRunsEverySixtyMinutes) {
  constexpr std::string_view kZone = "America/Los_Angeles";
  EXPECT_EQ(CronTimes("30 * * * *", kUnix, "2024-03-10T01:00", 2, kZone), "03-10T01:30-08:00 03-10T03:30-07:00");
  EXPECT_EQ(CronTimes("30 * * * *", kUnix, "2024-11-03T01:00", 3, kZone),
            "11-03T01:30-07:00 11-03T01:30-08:00 11-03T02:30-08:00");
}

TEST(Cron, TwoRestrictedDayFieldsAreAlternatives) {
  for (const CronDialect dialect : {kUnix, kQuartz})
    EXPECT_EQ(CronTimes("0 0 13 * FRI", dialect, "2024-02-01", 4), "02-02T00:00Z 02-09T00:00Z 02-13T00:00Z 02-16T00:00Z");
  EXPECT_EQ(CronTimes("0 0 */2 * 7", kUnix, "2024-01-01", 2), "01-07T00:00Z 01-21T00:00Z");
}

// The days are those of a calendar of 2024, in which June 1 is a Saturday and March 31 a Sunday.
TEST(Cron, QuartzCountsFromSundayAndKnowsLastAndNearestDays) {
  EXPECT_EQ(CronTimes("0 9 * * 2", kQuartz, "2024-01-01", 2), "01-01T09:00Z 01-08T09:00Z");
  EXPECT_EQ(CronTimes("0 0 L * ?", kQuartz, "2024-02-01", 1), "02-29T00:00Z");
  EXPECT_EQ(CronTimes("0 0 L-3 * ?", kQuartz, "2024-02-01", 1), "02-26T00:00Z");
  EXPECT_EQ(CronTimes("0 0 LW * ?", kQuartz, "2024-03-01", 1), "03-29T00:00Z");
  EXPECT_EQ(CronTimes("0 0 1W * ?", kQuartz, "2024-05-02", 1), "06-03T00:00Z");
  EXPECT_EQ(CronTimes("0 0 15W * ?", kQuartz, "2024-06-01", 1), "06-14T00:00Z");
  EXPECT_EQ(CronTimes("0 0 ? * 6L", kQuartz, "2024-01-01", 1), "01-26T00:00Z");
  EXPECT_EQ(CronTimes("0 0 ? * 6#3", kQuartz, "2024-01-01", 1), "01-19T00:00Z");
  EXPECT_EQ(CronTimes("0/30 23-0 ? * sat-sun", kQuartz, "2024-01-07", 3), "01-07T00:00Z 01-07T00:30Z 01-07T23:00Z");
}

// The times are those of Quartz 2.3.1.
TEST(Cron, QuartzAllowsAStepOfZero) {
  EXPECT_EQ(CronTimes("*/0 * * * *", kQuartz, "2024-01-01", 2), "01-01T00:00Z 01-01T00:01Z");
  EXPECT_EQ(CronTimes("5/0 * * * *", kQuartz, "2024-01-01", 2), "01-01T00:05Z 01-01T01:05Z");
  EXPECT_EQ(CronTimes("5-8/0 * * * *", kQuartz, "2024-01-01", 2), "01-01T00:05Z 01-01T01:05Z");
}

TEST(Cron, RefusesAnExpressionByItsField) {
  for (const auto& [expression, message] : {std::pair("60 * * * *", "the minute is \"60\""),
                                            {"0 0 0 * * *", "needs five fields"},
                                            {"0 0 30 2 *", "no such day"},
                                            {"*/0 * * * *", "step of the minute"},
                                            {"0 5-1 * * *", "backward"},
                                            {"0 0 L * *", "day of the month"},
                                            {"1, * * * *", "the minute is \"\""}})
    EXPECT_THAT(CronTimes(expression, kUnix, "2024-01-01", 1), testing::HasSubstr(message));
}

TEST(NamedZone, RefusesOffsetsWhoseSignWouldSurprise) {
  for (const char* name : {"Asia/Soul", "UTC+9", "GMT+09:00", "KST-9", "+09:00", "", "../UTC"})
    EXPECT_FALSE(NamedZone(name).ok()) << name;
  for (const char* name : {"asia/seoul", "Universal", "Etc/UTC", "Etc/GMT+5", "PST8PDT"})
    EXPECT_TRUE(NamedZone(name).ok()) << name;
}

TEST(LocalTime, NeedsItsOffsetIfTheZoneIsUnknown) {
  EXPECT_FALSE(ParseTimeWithoutZone("1970-01-01").ok());
  EXPECT_FALSE(ParseTimeWithoutZone("1970-01-01T09:00").ok());
  EXPECT_EQ(ParseTimeWithoutZone("1970-01-01T09:00+09:00")->begin_s, 0);
}

}  // namespace
}  // namespace tusk::flow
