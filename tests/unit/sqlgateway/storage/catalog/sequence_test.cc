#include "sqlgateway/storage/catalog/sequence.h"

#include <gtest/gtest.h>

namespace tusk::sql::catalog {
namespace {

int64_t After(const SequenceRules& rules, int64_t value) { return NextNumbers(rules, {value, true}, 1).value().first; }

TEST(SequenceRules, BeginAtTheEndTheyCountFrom) {
  EXPECT_EQ(RulesOf({})->start, 1);
  EXPECT_EQ(RulesOf({{"increment", "-2"}})->start, -1);
  EXPECT_EQ(RulesOf({{"as", "smallint"}})->highest, 32767);
  EXPECT_EQ(RulesOf({{"minvalue", "5"}, {"maxvalue", "true"}})->start, 5);
}

TEST(SequenceRules, RefuseWhatContradictsItself) {
  for (const SequenceOptions& options : {SequenceOptions{{"increment", "0"}},
                                         {{"minvalue", "5"}, {"maxvalue", "5"}},
                                         {{"start", "0"}},
                                         {{"as", "text"}},
                                         {{"as", "integer"}, {"maxvalue", "3000000000"}},
                                         {{"start", "1x"}}}) {
    EXPECT_FALSE(RulesOf(options).ok()) << options[0].first << " " << options[0].second;
  }
}

TEST(SequenceRules, AreTheSameFromTheirOptions) {
  const SequenceRules rules{"integer", 7, -3, -100, 50, true};
  EXPECT_EQ(RulesOf(ToOptions(rules)).value(), rules);
  EXPECT_EQ(RulesOf({}, &rules).value(), rules);
  EXPECT_EQ(RulesOf({{"increment", "-4"}}, &rules)->increment, -4);
}

TEST(NextNumbers, CountOnToTheBoundAndNoFurther) {
  const SequenceRules rules{"bigint", 1, 3, 1, 10, false};
  EXPECT_EQ(NextNumbers(rules, {1, false}, 1)->first, 1);
  EXPECT_EQ(After(rules, 1), 4);
  const auto rest = NextNumbers(rules, {4, true}, 100);  // 7, 10
  ASSERT_TRUE(rest);
  EXPECT_EQ(rest->first, 7);
  EXPECT_EQ(rest->count, 2u);
  EXPECT_FALSE(NextNumbers(rules, {10, true}, 1));
}

TEST(NextNumbers, BeginAnewWhereTheSequenceCycles) {
  EXPECT_EQ(After({"bigint", 1, 3, 1, 10, true}, 10), 1);
  EXPECT_EQ(After({"bigint", 9, -3, 1, 10, true}, 2), 10);
}

TEST(NextNumbers, DoNotOverflowAtTheEndsOfBigint) {
  const SequenceRules whole{"bigint", 0, 1, INT64_MIN, INT64_MAX, false};
  EXPECT_FALSE(NextNumbers(whole, {INT64_MAX, true}, 5));
  EXPECT_EQ(NextNumbers(whole, {INT64_MAX - 2, true}, 5)->count, 2u);
  EXPECT_EQ(NextNumbers(whole, {INT64_MIN, false}, UINT64_MAX)->count, UINT64_MAX);
  const SequenceRules down{"bigint", 0, INT64_MIN, INT64_MIN, INT64_MAX, false};
  EXPECT_EQ(After(down, 0), INT64_MIN);
  EXPECT_FALSE(NextNumbers(down, {-1, true}, 1));
}

TEST(SequencePosition, IsReadAsItIsWritten) {
  for (const SequencePosition& position : {SequencePosition{1, false}, {INT64_MIN, true}, {INT64_MAX, true}})
    EXPECT_EQ(ParsePosition(NameOf(position)), position);
  for (const char* name : {"", "after", "after=", "after=1x", "=1", "at=1", "after=99999999999999999999"})
    EXPECT_FALSE(ParsePosition(name)) << name;
}

}  // namespace
}  // namespace tusk::sql::catalog
