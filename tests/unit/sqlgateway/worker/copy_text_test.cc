#include "sqlgateway/worker/copy_text.h"

#include <gtest/gtest.h>

#include <optional>
#include <vector>

namespace tusk::sql::worker {
namespace {

using Values = std::vector<std::optional<std::string>>;

std::string Row(const CopyFormat& form, const Values& values) {
  std::string out;
  const auto append = [&](size_t column, std::string* text) {
    *text += values[column].value_or("");
    return values[column].has_value();
  };
  CopyTextWriter(form).AppendRow(values.size(), append, &out);
  return out;
}

// Fed in pieces of every size, since data comes as the network likes.
std::string Read(const std::string& text) {
  std::string first;
  for (size_t piece = 1; piece <= text.size(); ++piece) {
    CopyTextReader reader({});
    std::string out;
    for (size_t at = 0; at < text.size(); at += piece) out += reader.Feed(std::string_view(text).substr(at, piece));
    out += reader.End();
    if (piece == 1) first = out;
    EXPECT_EQ(out, first) << "in pieces of " << piece;
  }
  return first;
}

TEST(CopyText, KeepsWhatSeparatesValuesBehindABackslash) {
  EXPECT_EQ(Row({}, {"a\tb", std::nullopt, "c\\d", "e\nf", ""}), "a\\tb\t\\N\tc\\\\d\te\\nf\t\n");
}

TEST(CopyText, QuotesCsvOnlyWhereItMust) {
  const CopyFormat csv{.csv = true, .delimiter = ',', .null = ""};
  EXPECT_EQ(Row(csv, {"a b", "a,b", "say \"x\"", std::nullopt, ""}), "a b,\"a,b\",\"say \"\"x\"\"\",,\"\"\n");
  EXPECT_EQ(Row(csv, {"\\."}), "\"\\.\"\n");
}

TEST(CopyTextReader, ReadsWhatWasWritten) {
  EXPECT_EQ(Read(Row({}, {"a\tb", std::nullopt, "c\\d", "e\"f", ""})), "\"a\tb\",,\"c\\d\",\"e\"\"f\",\"\"\n");
}

TEST(CopyTextReader, ReadsNumbersOfBytes) { EXPECT_EQ(Read("\\x41\\101\\x4g\n"), "\"AA\x04g\"\n"); }

TEST(CopyTextReader, TakesLinesOfWindowsAndALastOneWithoutEnd) { EXPECT_EQ(Read("1\t2\r\n3\t4"), "\"1\",\"2\"\n\"3\",\"4\"\n"); }

TEST(CopyTextReader, EndsAtTheMark) { EXPECT_EQ(Read("1\n\\.\n2\n"), "\"1\"\n"); }

}  // namespace
}  // namespace tusk::sql::worker
