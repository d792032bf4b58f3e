#include "ingest/databases/import/text_format.h"

#include <gtest/gtest.h>
#include "tests/harness/java_answers/answers.h"

namespace tusk::databases {
namespace {

// The expected texts follow Java's documentation of Double.toString and Timestamp.toString.
TEST(TextFormat, SpellsValuesAsJavaDoes) {
  const std::string cases[][3] = {{"double precision", "9999999", "9999999.0"},
                                  {"double precision", "10000000", "1.0E7"},
                                  {"double precision", "0.001", "0.001"},
                                  {"double precision", "-0.00012", "-1.2E-4"},
                                  {"double precision", "-0", "-0.0"},
                                  {"double precision", "1.5e+300", "1.5E300"},
                                  {"double precision", "-Infinity", "-Infinity"},
                                  {"real", "0.1", "0.1"},
                                  {"real", "NaN", "NaN"},
                                  {"timestamp with time zone", "2026-01-02 03:04:05+00", "2026-01-02 03:04:05.0"},
                                  {"timestamp without time zone", "infinity", "infinity"},
                                  {"bytea", "\\x", ""}};
  for (const auto& [type, value, expected] : cases) EXPECT_EQ(TextFormatter({{"c", type, type}}, {}).Spell(0, value), expected);
}

TEST(TextFormat, TellsWhetherARecordCanBeReadBack) {
  const auto record = [](const Delimiters& delimiters, std::string_view value) {
    std::string out;
    const bool is_unambiguous = TextFormatter({{"c", "text", "text"}}, delimiters).Append(std::vector<Field>{value}, out);
    return out + (is_unambiguous ? "" : "?");
  };
  EXPECT_EQ(record({}, "a,b"), "a,b\n?");
  EXPECT_EQ(record({.escape = '\\'}, "a,\\\n"), "a\\,\\\\\\\n\n");
  EXPECT_EQ(record({.enclose = '"'}, "a,\"b"), "\"a,\"b\"\n?");
  EXPECT_EQ(record({.enclose = '"', .escape = '\\'}, "a\"b"), "a\\\"b\n");
  EXPECT_EQ(record({.enclose = '"', .escape = '\\'}, "a,\"b"), "\"a,\\\"b\"\n");
}

TEST(TextFormat, SpellsFractionsAsJavaDoes) {
  TextFormatter formatter({{"d", "double precision", "double precision"}, {"f", "real", "real"}}, {});
  const auto respelled = [](std::string number) {
    if (number.find('.') != number.npos) number.insert(std::min(number.find('E'), number.size()), "00");
    return number;
  };
  for (const auto& row : java_answers::kNumbers) {
    EXPECT_EQ(formatter.Spell(0, respelled(row.of_double)), row.of_double);
    EXPECT_EQ(formatter.Spell(1, respelled(row.of_float)), row.of_float);
  }
}

}  // namespace
}  // namespace tusk::databases
