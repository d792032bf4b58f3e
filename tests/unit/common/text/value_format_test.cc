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

TEST(DatePattern, ReadsOnlyValidDatesOfItsForm) {
  EXPECT_EQ(ParseByDatePattern("31.12.25", "%d.%m.%y"), "2025-12-31");
  EXPECT_EQ(ParseByDatePattern("1/2/69", "%m/%d/%y"), "1969-01-02");
  for (const char* invalid : {"30.02.25", "31.12.2025", "31/12/25"})
    EXPECT_FALSE(ParseByDatePattern(invalid, "%d.%m.%y")) << invalid;
  EXPECT_FALSE(CheckDatePattern("%d.%m.").ok());
}

}  // namespace
}  // namespace tusk::text
