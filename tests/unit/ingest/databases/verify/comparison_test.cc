#include "ingest/databases/verify/comparison.h"

#include <gtest/gtest.h>

#include "common/base/try.h"

namespace tusk::databases {
namespace {

using TestRows = std::vector<std::vector<std::optional<std::string>>>;

ComparedRows Reading(const TestRows& rows, std::vector<ValueForm> forms) {
  return {[&rows](const RowHandler& take) {
            for (const auto& row : rows) TUSK_TRY(take(std::vector<Field>(row.begin(), row.end())));
            return OkStatus();
          },
          std::move(forms)};
}

std::string Report(const TestRows& source, const TestRows& copy, std::vector<size_t> key = {0}, uint64_t max_values = 1000) {
  const std::vector forms(2, ValueForm::kExact);
  const auto comparison = CompareRows({{"id", "v"}, std::move(key)}, Reading(source, forms), Reading(copy, forms), max_values);
  return ComparisonReport("t", comparison.value(), 3);
}

bool AreEqual(const std::string& type, std::string_view a, std::string_view b, const std::string& other_type = "") {
  std::string first, second;
  AppendCanonicalValue(ValueFormOf(type), a, first);
  AppendCanonicalValue(ValueFormOf(other_type.empty() ? type : other_type), b, second);
  return first == second;
}

TEST(CompareRows, IgnoresTheOrderOfRows) {
  EXPECT_EQ(Report({{"1", "a"}, {"2", {}}}, {{"2", {}}, {"1", "a"}}), "t: equal, rows: 2\n");
  EXPECT_EQ(Report({}, {}), "t: equal, rows: 0\n");
}

TEST(CompareRows, NamesTheKeysAndTheColumn) {
  EXPECT_EQ(Report({{"10", "a"}, {"2", ""}, {"3", "c"}}, {{"2", {}}, {"3", "c"}, {"4", "d"}}),
            "t: NOT EQUAL, rows: 3 in the source, 3 in the copy; 1 different, 1 missing, 1 extra\n"
            "  different (id)=(2): v is '' in the source and NULL in the copy\n"
            "  extra (id)=(4)\n"
            "  missing (id)=(10)\n");
}

TEST(CompareRows, CountsEqualRowsOfATableWithoutAKey) {
  EXPECT_EQ(Report({{"1", "a"}, {"1", "a"}, {"1", "a"}}, {{"1", "a"}}, {}),
            "t: NOT EQUAL, rows: 3 in the source, 1 in the copy; 0 different, 2 missing, 0 extra\n"
            "  missing (id, v)=(1, 'a'), 2 times\n");
}

TEST(CompareRows, FindsADoubledRowAndValuesThatHaveMoved) {
  EXPECT_TRUE(Report({{"1", "a"}}, {{"1", "a"}, {"1", "a"}}).ends_with("  extra (id)=(1)\n"));
  EXPECT_TRUE(Report({{"1", "23"}}, {{"12", "3"}}, {}).starts_with("t: NOT EQUAL"));
  EXPECT_NE(Report({{"1", "a"}, {"2", "b"}}, {{"1", "b"}, {"2", "a"}}).find("2 different"), std::string::npos);
}

TEST(CompareRows, ComparesWholeValuesAndShowsTheirBeginning) {
  const std::string start(100, 'x');
  EXPECT_NE(Report({{"1", start + "a"}}, {{"1", start + "b"}}).find("x'... (101 bytes) in the copy"), std::string::npos);
}

TEST(CompareRows, SaysWhenMoreRowsDifferThanItKeeps) {
  TestRows source;
  for (int i = 0; i < 1000; ++i) source.push_back({std::to_string(i), "a"});
  EXPECT_NE(Report(source, {}, {0}, 20).find("0 in the copy; at least 0 different, 10 missing"), std::string::npos);
  EXPECT_TRUE(Report(source, {}, {0}, 2000).ends_with("  missing (id)=(2)\n  and 997 more\n"));
}

TEST(CompareRows, ReturnsTheErrorOfEitherSide) {
  const TestRows rows(1000, {"1"});
  const ComparedRows good = Reading(rows, {ValueForm::kExact}),
                     bad{[](const RowHandler&) { return Unavailable("cut"); }, good.forms};
  EXPECT_EQ(CompareRows({{"id"}, {}}, good, bad).status(), Unavailable("cut"));
  EXPECT_EQ(CompareRows({{"id"}, {}}, bad, good).status(), Unavailable("cut"));
}

TEST(ValueForm, IgnoresSpellingAndKeepsEveryDigit) {
  EXPECT_TRUE(AreEqual("numeric", "1.50", "1.5"));
  EXPECT_TRUE(AreEqual("numeric(5,2)", "-0.00", "000"));
  EXPECT_TRUE(AreEqual("numeric[]", "{1.50,NULL,10}", "{1.5,NULL,10.0}"));
  EXPECT_TRUE(AreEqual("double precision", "1e100", "1e+100"));
  EXPECT_TRUE(AreEqual("real", "0.1", "0.10000000149011612", "double precision"));
  EXPECT_TRUE(AreEqual("timestamp with time zone", "2026-01-02 03:04:00.000", "2026-01-02 03:04:00+00"));
  EXPECT_FALSE(AreEqual("integer", "10", "1"));
  EXPECT_FALSE(AreEqual("numeric", "0.1234567890123456789012345", "0.12345678901234568"));
  EXPECT_FALSE(AreEqual("real", "0.1", "0.1", "double precision"));
  EXPECT_FALSE(AreEqual("interval", "1 day", "24:00:00"));
  EXPECT_FALSE(AreEqual("text", "1.50", "1.5"));
}

}  // namespace
}  // namespace tusk::databases
