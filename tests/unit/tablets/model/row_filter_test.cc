// The examples are those of the documentation of google.bigtable.v2.RowFilter.
#include "tablets/model/row_filter.h"

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>
#include <re2/re2.h>

namespace tusk::tablets {
namespace {

bt::RowFilter ParseFilter(const std::string& text) {
  bt::RowFilter filter;
  EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(text, &filter)) << text;
  return filter;
}

Table TableWithAAndB() {
  admin::Table definition;
  (*definition.mutable_column_families())["A"] = (*definition.mutable_column_families())["B"] = {};
  return {"id", NewTableRecord("t", definition).value()};
}

TEST(RowFilter, ASinkSendsCopiesPastLaterFilters) {
  const bt::RowFilter filter = ParseFilter(R"(chain {
    filters { family_name_regex_filter: "A" }
    filters { interleave {
      filters { pass_all_filter: true }
      filters { chain { filters { apply_label_transformer: "foo" } filters { sink: true } } } } }
    filters { column_qualifier_regex_filter: "B" } })");
  RowView row{"key", {{"A", "A", 1, "w"}, {"A", "B", 2, "x"}, {"B", "B", 4, "z"}}};
  ASSERT_TRUE(RowFilter::Compile(filter, TableWithAAndB(), 1).value().Apply(&row).ok());
  EXPECT_THAT(row.cells, testing::UnorderedElementsAre(Cell{"A", "A", 1, "w", "foo"}, Cell{"A", "B", 2, "x", "foo"},
                                                       Cell{"A", "B", 2, "x"}));
}

// Plain names are compared without RE2, so it is the oracle here.
TEST(RowFilter, EveryShortPatternSelectsWhatRe2Matches) {
  std::vector<std::string> texts = {""};
  for (size_t i = 0; texts[i].size() < 3; ++i) {
    for (const char c : std::string_view("dA1_-.\\*\xe9")) texts.push_back(texts[i] + c);
  }
  RowView all{"key", {}};
  for (const std::string& text : texts) all.cells.push_back({"A", text, 1, "v"});
  const Table table = TableWithAAndB();
  RE2::Options options(RE2::Latin1);
  options.set_log_errors(false);
  for (const std::string& pattern : texts) {
    bt::RowFilter filter;
    filter.set_column_qualifier_regex_filter(pattern);
    Result<RowFilter> compiled = RowFilter::Compile(filter, table, 1);
    const RE2 regex(pattern, options);
    ASSERT_EQ(compiled.ok(), regex.ok()) << pattern;
    if (!regex.ok()) continue;
    RowView row = all, expected = all;
    std::erase_if(expected.cells, [&](const Cell& cell) { return !RE2::FullMatch(std::string(cell.qualifier), regex); });
    ASSERT_TRUE(compiled->Apply(&row).ok());
    EXPECT_TRUE(row == expected) << pattern;
  }
}

TEST(RowFilter, ASampleKeepsItsShareOfRows) {
  const bt::RowFilter quarter = ParseFilter("row_sample_filter: 0.25");
  RowFilter filter = RowFilter::Compile(quarter, TableWithAAndB(), 1).value();
  size_t kept = 0;
  for (int i = 0; i < 4000; ++i) {
    RowView row{"key", {{"A", "A", 1, "w"}}};
    ASSERT_TRUE(filter.Apply(&row).ok());
    kept += row.cells.size();
  }
  EXPECT_NEAR(static_cast<double>(kept), 1000, 100);
}

TEST(RowFilter, OldVersionsAreSkippedOnlyIfNoEarlierFilterCouldWantThem) {
  const auto versions = [](const std::string& first) {
    const bt::RowFilter filter = ParseFilter("chain { filters { " + first + " } filters { cells_per_column_limit_filter: 2 } }");
    return RowFilter::Compile(filter, TableWithAAndB(), 1).value().plan().max_versions;
  };
  EXPECT_EQ(versions("family_name_regex_filter: 'A'"), 2U);
  EXPECT_EQ(versions("value_regex_filter: 'x'"), UINT64_MAX);
  EXPECT_EQ(versions("cells_per_row_offset_filter: 1"), UINT64_MAX);
}

TEST(RowFilter, RefusesTwoLabelsInAChainAndASinkInACondition) {
  for (const char* text : {"chain { filters { apply_label_transformer: 'a' } filters { apply_label_transformer: 'b' } }",
                           "condition { true_filter { chain { filters { sink: true } } } }"}) {
    EXPECT_EQ(RowFilter::Compile(ParseFilter(text), TableWithAAndB(), 1).status().code(), Code::kInvalidArgument) << text;
  }
}

}  // namespace
}  // namespace tusk::tablets
