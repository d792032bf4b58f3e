#include "common/text/calendar.h"

#include <gtest/gtest.h>

#include "common/text/scanner.h"

namespace tusk::text {
namespace {

// The expected days are those of Python's datetime.date.
TEST(Calendar, CountsDaysFrom1970) {
  EXPECT_EQ(DaysFromCivil(1, 1, 1), -719'162);
  EXPECT_EQ(DaysFromCivil(2000, 2, 29), 11'016);
  EXPECT_EQ(DaysFromCivil(9999, 12, 31), 2'932'896);
  EXPECT_EQ(FormatDate(11'016), "2000-02-29");
  EXPECT_EQ(FormatDatetime(-1), "1969-12-31T23:59:59.999999");
}

TEST(Calendar, RefusesFieldsThatAreOutOfRange) {
  EXPECT_FALSE(DaysFromCivil(1900, 2, 29));
  EXPECT_FALSE(DaysFromCivil(2026, 257, 1));
  EXPECT_FALSE(DaysFromCivil(Scanner::kMissing, 1, 1));
  EXPECT_FALSE(MicrosOfDay(24, 0, 0, 0));
  EXPECT_FALSE(MicrosOfDay(0, Scanner::kMissing, 0, 0));
}

TEST(Calendar, KnowsMonthsByName) {
  EXPECT_EQ(MonthFromName("SEPT"), 9);
  EXPECT_EQ(MonthFromName("Ma"), 0);
  EXPECT_EQ(MonthFromName("Mayo"), 0);
  EXPECT_EQ(MonthFromAbbreviation("Dec"), 12);
  EXPECT_EQ(MonthFromAbbreviation("dec"), 0);
}

TEST(Scanner, TakesNothingOfANumberThatIsTooShort) {
  Scanner in("123.1234567Z");
  EXPECT_EQ(in.TakeNumber(4, 4), Scanner::kMissing);
  EXPECT_EQ(in.TakeNumber(1, 2), 12);
  EXPECT_TRUE(in.Take("3."));
  EXPECT_EQ(in.TakeFractionMicros(), 123'456);
  EXPECT_EQ(in.rest(), "Z");
}

}  // namespace
}  // namespace tusk::text
