#include "sqlgateway/tools/shell/completion.h"

#include <gtest/gtest.h>

namespace tusk::sql::shell {
namespace {

using Words = std::vector<std::string>;

TEST(Completion, OffersTablesBehindFromAndItsLike) {
  for (const char* before :
       {"select * from sa", "select * from a join sa", "insert into sa", "update sa", "drop table sa", "\\d sa", "\\copy sa"}) {
    const CompletionPlace place = FindCompletionPlace(before, "");
    EXPECT_TRUE(place.relations) << before;
    EXPECT_EQ(place.keywords, "") << before;
    EXPECT_EQ(place.word, "sa") << before;
  }
  EXPECT_EQ(FindCompletionPlace("select * from q1.sa", "").qualifier, "q1");
}

TEST(Completion, OffersColumnsOfTheTablesOnBothSides) {
  const CompletionPlace place = FindCompletionPlace("select pr", " from sales s join q1.shops on true");
  EXPECT_TRUE(place.columns && !place.keywords.empty());
  EXPECT_EQ(place.tables, (Words{"sales", "q1.shops"}));
  EXPECT_EQ(FindCompletionPlace("select * from a, b where x", "").tables, (Words{"a", "b"}));
}

TEST(Completion, KnowsAliases) {
  const CompletionPlace place = FindCompletionPlace("select s.pr", " from sales as s, shops");
  EXPECT_TRUE(place.columns && !place.relations);
  EXPECT_EQ(place.tables, Words{"sales"});
  EXPECT_EQ(place.word, "pr");
}

TEST(Completion, OffersCommandsAndFiles) {
  EXPECT_TRUE(FindCompletionPlace("\\d", "").commands);
  EXPECT_TRUE(FindCompletionPlace("\\i scr", "").files);
  EXPECT_TRUE(FindCompletionPlace("\\copy t from scr", "").files);
  EXPECT_TRUE(FindCompletionPlace("\\copy t from ", "").files);
  EXPECT_TRUE(FindCompletionPlace("\\dn q", "").schemas);
}

TEST(Completion, WritesKeywordsAsTheyWereBegun) {
  const auto keywords = FindCompletionPlace("", "").keywords;
  EXPECT_EQ(MatchingKeywords("selec", keywords), Words{"select"});
  EXPECT_EQ(MatchingKeywords("SELEC", keywords), Words{"SELECT"});
}

TEST(Completion, OffersKeywordsWhereTheyStand) {
  const auto offers = [](std::string_view before, std::string_view word) {
    return !MatchingKeywords(word, FindCompletionPlace(before, "").keywords).empty();
  };
  EXPECT_TRUE(offers("prep", "prep") && !offers("select prep", "prep"));
  EXPECT_TRUE(offers("create table t(a int prim", "prim") && !offers("select prim", "prim"));
}

TEST(Completion, QuotesNamesThatNeedIt) {
  EXPECT_EQ(MatchingNames("or", {"order"}), Words{"\"order\""});
  EXPECT_EQ(MatchingNames("q", {"Q 1", "q2", "other", "q2"}), (Words{"\"Q 1\"", "q2"}));
  EXPECT_EQ(MatchingNames("\"Q", {"Q 1", "q2"}), Words{"\"Q 1\""});
}

TEST(Completion, AddsWhatAllHaveInCommon) {
  EXPECT_EQ(CommonPrefix({"sales_2023", "sales_2024"}), "sales_202");
  EXPECT_EQ(CommonPrefix({"ä", "ö"}), "") << "no half letters";
  EXPECT_EQ(CommonPrefix({"a"}), "a");
  EXPECT_EQ(CommonPrefix({}), "");
}

TEST(Completion, SurvivesHalfWords) {
  for (const char* before : {"", "'", "\"", "\\", "\\copy", "\\copy ", "select '", "select \"a.", ".", "..", "from"})
    FindCompletionPlace(before, "'\"");
}

}  // namespace
}  // namespace tusk::sql::shell
