#include "sqlgateway/language/dialect/limits.h"

#include <gtest/gtest.h>

#include <string>

#include "sqlgateway/language/dialect/parse.h"

namespace tusk::sql::dialect {
namespace {

std::string Repeated(size_t count, std::string_view text) {
  std::string repeated;
  for (size_t i = 0; i < count; ++i) repeated += text;
  return repeated;
}

std::string CodeOf(const std::string& text) {
  const auto parsed = Parse(text, {});
  return parsed.ok() ? "" : FromStatus(parsed.status()).code;
}

TEST(Limits, RefusesWhatWouldOverflowTheParser) {
  EXPECT_EQ(CodeOf("SELECT 1" + Repeated(10'001, "+1")), "54001");
  EXPECT_EQ(CodeOf("SELECT " + Repeated(1'001, "(") + "1" + Repeated(1'001, ")")), "54001");
  EXPECT_EQ(CodeOf("SELECT 1" + Repeated(10'001, " UNION SELECT 1, 2")), "54001");
  EXPECT_EQ(CodeOf("SELECT " + Repeated(1'001, "CASE WHEN a AND ") + "b" + Repeated(1'001, " THEN 1 END")), "54001");
  EXPECT_EQ(CodeOf("SELECT " + Repeated(100'000, "- ") + "1"), "54001");
  EXPECT_EQ(CodeOf("SELECT 1 FROM a" + Repeated(10'001, " JOIN b ON x AND y")), "54001");
}

TEST(Limits, TakesTheLargestItAllows) {
  EXPECT_EQ(CodeOf("SELECT 1" + Repeated(9'990, "+1")), "");
  EXPECT_EQ(CodeOf("SELECT 1 FROM a WHERE " + Repeated(990, "a IN (SELECT ") + "1" + Repeated(990, ")")), "");
}

TEST(Limits, TakesListsOfAnyLength) {
  EXPECT_EQ(CodeOf("SELECT 1 WHERE a = -1" + Repeated(20'000, " OR a = -1")), "");
  EXPECT_EQ(CodeOf("INSERT INTO t VALUES (-1)" + Repeated(20'000, ", (-1)")), "");
}

TEST(Limits, TakesOneLargeLiteral) {
  const std::string text = "SELECT '" + std::string(size_t{20} << 20, 'x') + "'";
  EXPECT_EQ(CodeOf(text), "");
}

}  // namespace
}  // namespace tusk::sql::dialect
