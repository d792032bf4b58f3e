#include "ingest/load/row_splitter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::sql::load {
namespace {

using ::testing::HasSubstr;

// "LINE ROW" for each row with apostrophes for quotes, and last "LINE ERROR".
std::string RowsOf(std::string_view text, const ReadOptions& options = {}, size_t sniff_bytes = 1000) {
  using enum StreamColumn::Kind;
  RowSplitter splitter({{"name", kText}, {"sum", kNumber}, {"day", kDay}}, options, sniff_bytes);
  std::string all;
  for (size_t at = 0; at <= text.size(); ++at) {
    splitter.Append(text.substr(at, 1), at == text.size());
    for (auto row = splitter.Next(); !row.ok() || *row; row = splitter.Next()) {
      all += std::to_string(splitter.line()) + " " + (row.ok() ? std::string(**row) : row.status().message()) + "\n";
      std::ranges::replace(all, '"', '\'');
      if (!row.ok()) return all;
    }
  }
  return all;
}

TEST(RowSplitter, TakesJsonLinesAsTheyAreAndCountsTheEmptyOnes) {
  EXPECT_EQ(RowsOf("\n{\"a\":1}\r\n  \n{}", {}, 4), "2 {'a':1}\n4 {}\n");
  EXPECT_EQ(RowsOf("", {.format = "csv"}), "");
}

TEST(RowSplitter, ReadsASheetAsPeopleSaveItAndKnowsItsLines) {
  EXPECT_EQ(
      RowsOf("Sales of May;;\r\n;;\r\nDay;NAME;sum;\r\n31.12.2026;\"a\r\n\"\"b\"\"\";1.234,5;\r\n\r\n1.2.2026;1,5;7,25-;\r\n"),
      "4 {'day':'2026-12-31','name':'a\\r\\n\\'b\\'','sum':'1234.5'}\n7 {'day':'2026-02-01','name':'1,5','sum':'-7.25'}\n");
  EXPECT_EQ(RowsOf("sep=|\rname|sum\ra,b|1"), "3 {'name':'a,b','sum':'1'}\n");
  EXPECT_EQ(RowsOf("sum, name\n1, a\n"), "2 {'sum':'1','name':'a'}\n");
  EXPECT_EQ(RowsOf("sum\n1,5\n"), "2 {'sum':'1.5'}\n");
}

TEST(RowSplitter, MakesNullOfAnEmptyCellButNotOfAnEmptyTextInQuotes) {
  EXPECT_EQ(RowsOf("name,sum,day\n,1,\"\"\n\"\",2,\n"),
            "2 {'name':null,'sum':'1','day':null}\n3 {'name':'','sum':'2','day':null}\n");
}

TEST(RowSplitter, AsksWhereAValueCanBeReadInTwoWays) {
  EXPECT_THAT(RowsOf("name,day\na,01/02/2026\n"), HasSubstr("2 '01/02/2026' may be day/month or month/day; say --dates"));
  EXPECT_THAT(RowsOf("name,day\na,01/02/2026\n", {.dates = "mdy"}), HasSubstr("2026-01-02"));
  EXPECT_THAT(RowsOf("name,day\na,01/02/2026\nb,31/01/2026\n"), HasSubstr("2026-02-01"));
  EXPECT_THAT(RowsOf("name;sum\na;1.234\n"), HasSubstr("2 '1.234' may have thousands or a fraction; say --decimal"));
  EXPECT_THAT(RowsOf("name;sum\na;1.234\nb;typo\nc;0,5\n"), HasSubstr("'1234'"));
  EXPECT_THAT(RowsOf("name;sum\na;1.234\nb;0.5\n"), HasSubstr("'1.234'"));
  EXPECT_THAT(RowsOf("name,sum\na,1.234\n"), HasSubstr("'1.234'"));
  EXPECT_THAT(RowsOf("name,sum\na,\"1,250\"\n"), HasSubstr("say --decimal"));
  EXPECT_THAT(RowsOf("name,sum\na,\"0,125\"\n"), HasSubstr("'0.125'"));
}

TEST(RowSplitter, ReadsDatesWithTheYearInFrontOrTheNameOfAMonth) {
  for (const std::string day : {"2026/12/31", "31 Dec 2026", "31-DEC-2026", "December 31, 2026"})
    EXPECT_EQ(RowsOf("day\n" + day + " 10:30\n"), "2 {'day':'2026-12-31 10:30'}\n");
  for (const std::string day : {"2026-12-31T10:30:00.5-01:00", "2026-12-31 10:30:00-01", "31 Ma 2026"})
    EXPECT_EQ(RowsOf("day\n" + day + "\n"), "2 {'day':'" + day + "'}\n");
  EXPECT_THAT(RowsOf("day\n31 Dec 26\n"), HasSubstr("2 '31 Dec 26' has a year of two digits"));
}

TEST(RowSplitter, DoesNotGuessAfterTheSniffedText) {
  EXPECT_THAT(RowsOf("name,day\na,01/01/2026\nb,01/02/2026\n", {}, 25), HasSubstr("3 '01/02/2026' may be"));
}

TEST(RowSplitter, TakesColumnsFromTheTableOrTheUserWhereThereIsNoHeader) {
  EXPECT_THAT(RowsOf("a,1,2026-01-01\n"), HasSubstr("0 none of its first rows names a column"));
  EXPECT_EQ(RowsOf("a;1;\n", {.has_header = false}), "1 {'name':'a','sum':'1','day':null}\n");
  EXPECT_EQ(RowsOf("1\ta\n", {.columns = {"sum", "name"}}), "1 {'sum':'1','name':'a'}\n");
}

TEST(RowSplitter, LeavesNothingOutUnlessItIsTold) {
  EXPECT_THAT(RowsOf("name,size\na,1\n"), HasSubstr("the table has no column 'size'"));
  EXPECT_EQ(RowsOf("size,name\n1,a\n", {.ignores_unknown_fields = true}), "2 {'name':'a'}\n");
  EXPECT_THAT(RowsOf("name,,sum\na,x,1\n"), HasSubstr("2 the field 'x' has no name"));
  EXPECT_THAT(RowsOf("name,Name\n"), HasSubstr("twice"));
  EXPECT_THAT(RowsOf("a,1\nname,sum\n"), HasSubstr("none of its first rows"));
  EXPECT_THAT(RowsOf("name,sum\na,1,2\n"), HasSubstr("2 the row has 3 fields for 2 columns"));
  EXPECT_THAT(RowsOf("name,sum\na,1\n\"b,2\n"), HasSubstr("3 a quote is not closed"));
}

TEST(RowSplitter, AsksWhetherEmptyRowsAndTotalsAreData) {
  EXPECT_THAT(RowsOf("name,sum\n,\n"), HasSubstr("2 all fields of the row are empty; say --empty-rows"));
  EXPECT_EQ(RowsOf("name,sum\n,\n", {.empty_rows = "skip"}), "");
  EXPECT_EQ(RowsOf("name,sum\n,\n", {.empty_rows = "keep"}), "2 {'name':null,'sum':null}\n");
  EXPECT_THAT(RowsOf("name,sum\na,1\nTotal:,1\n\n", {}, 12), HasSubstr("3 the last row looks like the totals"));
  EXPECT_EQ(RowsOf("name,sum\ntotal,1\nTotal,1\n\n", {.totals = "skip"}, 12), "2 {'name':'total','sum':'1'}\n");
  constexpr char kWithNotes[] = "name,sum\na,1\nTotal,1\nAverage,1\n\nSource: export,\nPrinted,2026-01-31\n";
  EXPECT_THAT(RowsOf(kWithNotes, {}, 12), HasSubstr("3 the last row looks like the totals"));
  EXPECT_EQ(RowsOf(kWithNotes, {.totals = "skip"}, 12), "2 {'name':'a','sum':'1'}\n");
  EXPECT_EQ(RowsOf("name,sum\nTotal,1\n", {.totals = "keep"}), "2 {'name':'Total','sum':'1'}\n");
}

TEST(RowSplitter, KeepsNoMoreOfALineThanARowMayHave) {
  RowSplitter splitter({}, {.format = "jsonl"});
  splitter.Append(std::string(kMaxRowBytes + 1, 'x'), false);
  EXPECT_THAT(splitter.Next().status().message(), HasSubstr("the row has more than"));
}

}  // namespace
}  // namespace tusk::sql::load
