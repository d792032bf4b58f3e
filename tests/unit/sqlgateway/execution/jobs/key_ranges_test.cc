#include "sqlgateway/execution/jobs/key_ranges.h"

#include <gtest/gtest.h>

#include <limits>

namespace tusk::sql::jobs {
namespace {

using Bounds = std::vector<int64_t>;

TEST(DivideKeys, GivesEachTaskAsManyRows) {
  EXPECT_EQ(DivideKeys({{200, 299, 50}, {0, 99, 50}, {100, 199, 50}}, 3), (Bounds{100, 200}));
  EXPECT_EQ(DivideKeys({{0, 100, 80}, {101, 200, 20}}, 4), (Bounds{31, 62, 93})) << "the keys of a piece count as evenly spread";
  EXPECT_EQ(DivideKeys({{0, 100, 80}}, 1), Bounds());
}

TEST(DivideKeys, GivesUpWhereKeysAreTooFew) {
  EXPECT_EQ(DivideKeys({{7, 7, 1000}, {8, 8, 1}}, 3), Bounds());
  EXPECT_EQ(DivideKeys({}, 3), Bounds());
}

TEST(DivideKeys, KnowsAllIntegers) {
  constexpr int64_t kMin = std::numeric_limits<int64_t>::min(), kMax = std::numeric_limits<int64_t>::max();
  EXPECT_EQ(DivideKeys({{kMin, kMax, 100}}, 2), Bounds{0});
  EXPECT_EQ(DivideKeys({{kMin, kMin, 100}, {kMax, kMax, 100}}, 2), Bounds{kMax});
}

TEST(MaxReadAmplification, TellWhetherTheFilesAreInTheOrderOfTheKey) {
  const KeyExtents in_order{{0, 9, 10}, {10, 19, 10}, {20, 29, 10}, {30, 39, 10}}, mixed{{0, 39, 10}, {1, 38, 10}};
  EXPECT_EQ(MaxReadAmplification({&in_order}, {20}), 1);
  EXPECT_EQ(MaxReadAmplification({&in_order}, {15}), 1.5) << "both tasks read the second piece";
  EXPECT_EQ(MaxReadAmplification({&mixed}, {20}), 2);
  EXPECT_EQ(MaxReadAmplification({&in_order, &mixed}, {20}), 80. / 60) << "a small table may be in any order";
  EXPECT_EQ(MaxReadAmplification({}, {20}), 1);
}

TEST(KeyRanges, SendEachRowToTheTaskThatReadsItsKey) {
  EXPECT_EQ(TaskOfKey("c1", {5}), "CASE WHEN c1 >= 5 THEN 1 ELSE 0 END");
  EXPECT_EQ(TaskOfKey("k", {5, 9}), "CASE WHEN k >= 9 THEN 2 ELSE CASE WHEN k >= 5 THEN 1 ELSE 0 END END");
  EXPECT_EQ(IsOfTask("k", {5, 9}, 0), "(k < 5 OR k IS NULL)");
  EXPECT_EQ(IsOfTask("k", {5, 9}, 1), "k >= 5 AND k < 9");
  EXPECT_EQ(IsOfTask("k", {5, 9}, 2), "k >= 9");
}

}  // namespace
}  // namespace tusk::sql::jobs
