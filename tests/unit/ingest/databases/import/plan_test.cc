#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ingest/databases/import/position.h"
#include "ingest/databases/import/splits.h"

namespace tusk::databases {
namespace {

TEST(Splits, CutTheWholeRangeOfBigint) {
  EXPECT_THAT(SplitPoints(INT64_MIN, INT64_MAX, 2), testing::ElementsAre(0));
  EXPECT_THAT(SplitPoints(1, 2, 64), testing::ElementsAre(2));
  EXPECT_THAT(SplitPoints(5, 1, 4), testing::IsEmpty());
}

TEST(Splits, FollowTheSampleAndNotItsRange) {
  EXPECT_THAT(Quantiles({"1", "2", "3", "1000000"}, 2), testing::ElementsAre("3"));
  EXPECT_THAT(Quantiles({"7", "7", "7", "7"}, 4), testing::IsEmpty());
  EXPECT_THAT(Quantiles({}, 4), testing::IsEmpty());
}

TEST(Splits, ExcludeEachOtherInAnyOrderOfBounds) {
  EXPECT_THAT(SplitConditions("c", {"5", "2"}),
              testing::ElementsAre("c < 5 OR c IS NULL", "c >= 5 AND c < 2", "c >= 5 AND c >= 2"));
}

TEST(Position, IsANameWithoutColonsOrSpaces) {
  const Position position{.source = 7, .rows = 3, .value = "2026-01-02 03:04:05.5+00"};
  EXPECT_EQ(FormatPosition(position), "_sqoop_position,7,3,2026-01-02@03_04_05.5+00");
  EXPECT_EQ(ParsePosition(FormatPosition(position)), position);
  EXPECT_EQ(ParsePosition("_sqoop_position,7"), std::nullopt);
}

TEST(Position, MovesBackAcrossYears) {
  EXPECT_EQ(EarlierTime("2026-01-01 00:04:59.9+00", 300), "2025-12-31 23:59:59+00");
  EXPECT_EQ(EarlierTime("2024-03-01", 300), "2024-02-29");
  for (const char* value : {"", "-infinity", "0001-01-01", "0044-03-15 00:00:00 BC"})
    EXPECT_EQ(EarlierTime(value, 300), "") << value;
}

}  // namespace
}  // namespace tusk::databases
