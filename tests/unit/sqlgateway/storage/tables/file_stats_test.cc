#include "sqlgateway/storage/tables/file_stats.h"

#include <gtest/gtest.h>

namespace tusk::sql::tables {
namespace {

ColumnStats StatsOfType(const std::string& type, const std::string& stats) {
  const std::vector<Field> columns{{.name = "x", .type = type}};
  DataFile file;
  file.stats = stats;
  return ReadStats(file, columns).columns.at(0);
}

TEST(FileStats, HasTheBoundsOfTheColumnsThatWereAskedFor) {
  DataFile file;
  file.stats =
      R"({"numRecords":7,"minValues":{"a":-3,"s":{"b":1},"b":"x\"y","d":12345678901234567890.123456789},"maxValues":{"a":9,"b":"z"},)"
      R"("nullCount":{"a":0,"b":2,"s":{"b":5}}})";
  const FileStats stats = ReadStats(file, {{.name = "b", .type = "string"},
                                           {.name = "d", .type = "decimal(38,9)"},
                                           {.name = "a", .type = "long"},
                                           {.name = "none", .type = "long"}});
  EXPECT_EQ(stats.rows, 7);
  EXPECT_EQ(stats.columns,
            (std::vector<ColumnStats>{
                {"x\"y", "z", 2}, {"12345678901234567890.123456789", std::nullopt, std::nullopt}, {"-3", "9", 0}, {}}));
}

TEST(FileStats, AreWrittenWithAllDigits) {
  const std::vector<Field> columns{
      {.name = "d", .type = "decimal(38,2)"}, {.name = "f", .type = "double"}, {.name = "s", .type = "string"}};
  const FileStats stats{
      .rows = 3,
      .columns = {{"12345678901234567.89", "12345678901234567890123456789012345.67", 0}, {"nan", "1e+20", 1}, {"1", "x\"y", 2}}};
  EXPECT_EQ(StatsText(stats, columns),
            R"({"numRecords":3,"minValues":{"d":12345678901234567.89,"s":"1"},)"
            R"("maxValues":{"d":12345678901234567890123456789012345.67,"f":1e+20,"s":"x\"y"},"nullCount":{"d":0,"f":1,"s":2}})");
}

// Returns the JSON of the lower and the upper bound of a file that has this one value; each is empty if it is left out.
std::pair<std::string, std::string> WrittenBounds(const std::string& type, const std::string& value) {
  const std::string text = StatsText({.rows = 1, .columns = {{value, value, 0}}}, {{.name = "x", .type = type}});
  const auto bound = [&](const std::string& group) {
    const std::string start = "\"" + group + R"(":{"x":)";
    const size_t at = text.find(start);
    return at == text.npos ? "" : text.substr(at + start.size(), text.find('}', at) - at - start.size());
  };
  return {bound("minValues"), bound("maxValues")};
}

std::pair<std::string, std::string> QuotedBounds(const std::string& low, const std::string& high) {
  return {'"' + low + '"', '"' + high + '"'};
}

TEST(FileStats, RoundTimestampsOutwardToMilliseconds) {
  EXPECT_EQ(WrittenBounds("timestamp_ntz", "2026-01-01 10:00:00"),
            QuotedBounds("2026-01-01T10:00:00.000", "2026-01-01T10:00:00.000"));
  EXPECT_EQ(WrittenBounds("timestamp", "1969-12-31 23:59:59.9995+00"),
            QuotedBounds("1969-12-31T23:59:59.999Z", "1970-01-01T00:00:00.000Z"));
  EXPECT_EQ(WrittenBounds("timestamp", "2024-02-29T22:00:00.5-03:30"),
            QuotedBounds("2024-03-01T01:30:00.500Z", "2024-03-01T01:30:00.500Z"));
  EXPECT_EQ(WrittenBounds("timestamp_ntz", "9999-12-31 23:59:59.9991"),
            QuotedBounds("9999-12-31T23:59:59.999", "9999-12-31T23:59:59.999999"));
}

TEST(FileStats, LeaveOutTimestampsThatOthersCouldMisread) {
  for (const std::string value :
       {"", "infinity", "-infinity", "0044-03-15 (BC) 12:00:00+00", "10000-01-01 00:00:00+00", "2026-01-01 10:00:00",
        "2026-02-30 10:00:00Z", "0001-01-01 00:00:00+01", "1800-01-01 00:00:00-04:56:02"}) {
    EXPECT_EQ(WrittenBounds("timestamp", value), (std::pair<std::string, std::string>())) << value;
  }
}

TEST(FileStats, TruncateLongTextsBetweenCharacters) {
  const std::string last = "\U0010FFFF", start(63, 'a');
  EXPECT_EQ(WrittenBounds("string", ""), QuotedBounds("", ""));
  EXPECT_EQ(WrittenBounds("string", start + "b"), QuotedBounds(start + "b", start + "b"));
  EXPECT_EQ(WrittenBounds("string", start + "bc"), QuotedBounds(start + "b", start + "b" + last));
  EXPECT_EQ(WrittenBounds("string", start + "\u00e9"), QuotedBounds(start, start + last));
  EXPECT_EQ(WrittenBounds("string", start + last + "z"), QuotedBounds(start, start + last + last));
  EXPECT_EQ(WrittenBounds("string", start + last), QuotedBounds(start, start + last));
}

TEST(FileStats, WriteBooleansAsSuch) {
  for (const std::string value : {"1", "true"}) EXPECT_EQ(WrittenBounds("boolean", value).first, "true");
  for (const std::string value : {"0", "false"}) EXPECT_EQ(WrittenBounds("boolean", value).second, "false");
}

TEST(FileStats, KnowNothingOfNoneAndOfDamagedOnes) {
  for (const std::string stats : {"", "{", "[1]", "3", R"({"numRecords":-1})", R"({"minValues":{"x":1)"}) {
    EXPECT_EQ(StatsOfType("long", stats), ColumnStats{}) << stats;
  }
}

TEST(FileStats, BoundsOfTimesHoldForWhatWasCutOff) {
  const auto high = [](const std::string& text) {
    return StatsOfType("timestamp", R"({"maxValues":{"x":")" + text + R"("}})").high;
  };
  EXPECT_EQ(high("2024-01-01T12:00:00.123Z"), "2024-01-01T12:00:00.123999Z");
  EXPECT_EQ(high("2024-01-01 12:00:00"), "2024-01-01 12:00:00.999999");
  EXPECT_EQ(high("2024-01-01T12:00:00.123456+00:00"), "2024-01-01T12:00:00.123456+00:00");
}

TEST(FileStats, HaveNoUpperBoundWhereNanMayBe) {
  const ColumnStats stats = StatsOfType("double", R"({"minValues":{"x":1.5},"maxValues":{"x":2.5}})");
  EXPECT_EQ(stats.low, "1.5");
  EXPECT_EQ(stats.high, std::nullopt);
}

TEST(FileStats, CountNullsOfHiddenRowsOnlyWhenItIsNoneOrAll) {
  const auto nulls = [](int count) {
    return StatsOfType("long", R"({"numRecords":5,"tightBounds":false,"nullCount":{"x":)" + std::to_string(count) + "}}").nulls;
  };
  EXPECT_EQ(nulls(0), 0);
  EXPECT_EQ(nulls(3), std::nullopt);
  EXPECT_EQ(nulls(5), 5);
}

}  // namespace
}  // namespace tusk::sql::tables
