#include "common/text/value_format.h"

#include <gtest/gtest.h>

#include "common/text/date.h"
#include "common/text/date_pattern.h"
#include "common/text/number.h"

namespace tusk::text {
namespace {

TEST(DecimalNumber, HasGroupsOfExactlyThreeDigits) {
  EXPECT_EQ(ParseDecimalNumber("1.500", ',').value().ToString(), "1500");
  EXPECT_EQ(ParseDecimalNumber("1.500", '.').value().ToString(), "1.500");
  EXPECT_EQ(ParseDecimalNumber("(1'234.5)", '.').value().ToString(), "-1234.5");
  for (const char* invalid : {"1.50", "0.500", "1234.567", "1.234 567", "1,", "-", "-1-", ""})
    EXPECT_FALSE(ParseDecimalNumber(invalid, ',')) << invalid;
}

TEST(Date, IsNormalizedWithoutItsColumnOnlyIfItIsUnambiguous) {
  EXPECT_EQ(NormalizeUnambiguousDate("31-DEC-2026 10:30"), "2026-12-31 10:30");
  EXPECT_FALSE(NormalizeUnambiguousDate("01/02/2026"));
  for (const char* invalid : {"13/13/2026", "1/2-2026", "1.2.26", "1.2.20261", "123.1.2026", "1.2.2026 x"})
    EXPECT_FALSE(ParseNumericDate(invalid)) << invalid;
}

std::string Respelled(std::string_view date) {
  std::string buffer;
  const auto respelled = RespellDate(date, DateOrder::kUnknown, {}, &buffer);
  return respelled.ok() ? std::string(*respelled) : respelled.status().message();
}

TEST(Date, NeedsItsCentury) {
  for (const char* date : {"05-Jan-26", "Jan 5, 26", "05JAN26", "5 January 26 10:00:00.123+0100", "1/2/3", "15.02.26", "260105"})
    EXPECT_NE(Respelled(date).find("has a year of two digits"), std::string::npos) << date;
  for (const char* date : {"20260105", "05JAN2026", "Mon Jan 5 10:00:00 2026", "infinity", "0044-03-15 BC"})
    EXPECT_EQ(Respelled(date), date);
  EXPECT_EQ(ParseByDatePattern("05-Jan-26", "%d-%b-%y"), "2026-01-05");
}

TEST(Date, MayHaveATimeOfTwelveHours) {
  EXPECT_EQ(Respelled("12/31/2026 1:05 PM"), "2026-12-31 13:05");
  EXPECT_EQ(Respelled("31 Dec 2026 12:05:09am"), "2026-12-31 00:05:09");
  EXPECT_EQ(Respelled("2026-12-31 12:05 PM"), "2026-12-31 12:05");
  EXPECT_EQ(Respelled("2026-12-31 12:05 Europe/Amsterdam"), "2026-12-31 12:05 Europe/Amsterdam");
}

TEST(DatePattern, ReadsOnlyValidDatesOfItsForm) {
  EXPECT_EQ(ParseByDatePattern("31.12.25", "%d.%m.%y"), "2025-12-31");
  EXPECT_EQ(ParseByDatePattern("1/2/69", "%m/%d/%y"), "1969-01-02");
  for (const char* invalid : {"30.02.25", "31.12.2025", "31/12/25"})
    EXPECT_FALSE(ParseByDatePattern(invalid, "%d.%m.%y")) << invalid;
  EXPECT_FALSE(CheckDatePattern("%d.%m.").ok());
}

}  // namespace
}  // namespace tusk::text
