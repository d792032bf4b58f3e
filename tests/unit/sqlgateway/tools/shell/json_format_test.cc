#include "sqlgateway/tools/shell/json_format.h"

#include <gtest/gtest.h>

#include "sqlgateway/tools/shell/postgres_types.h"

namespace tusk::sql::shell {
namespace {

std::string JsonOf(uint32_t type, std::string_view text) {
  std::string json;
  AppendJsonValue(type, text, &json);
  return json;
}

TEST(JsonFormat, KeepsAllDigitsOfNumbers) {
  EXPECT_EQ(JsonOf(kNumericOid, "12345678901234567890.1234567890"), "12345678901234567890.1234567890");
  EXPECT_EQ(JsonOf(kInt8Oid, "-9223372036854775808"), "-9223372036854775808");
  EXPECT_EQ(JsonOf(kFloat8Oid, "1e-07"), "1e-07");
}

TEST(JsonFormat, WritesAsTextWhatIsNoNumberToJson) {
  EXPECT_EQ(JsonOf(kNumericOid, "NaN"), "\"NaN\"");
  EXPECT_EQ(JsonOf(kFloat8Oid, "-Infinity"), "\"-Infinity\"");
  EXPECT_EQ(JsonOf(kMoneyOid, "$1.00"), "\"$1.00\"");
  for (const char* text : {"", "-", "01", "1.", ".5", "1e", "1e+", "+1", "1 "}) EXPECT_FALSE(IsJsonNumber(text)) << text;
}

TEST(JsonFormat, WritesBooleansTextAndJson) {
  EXPECT_EQ(JsonOf(kBoolOid, "t"), "true");
  EXPECT_EQ(JsonOf(kBoolOid, "f"), "false");
  EXPECT_EQ(JsonOf(kTextOid, "a\"b\n"), "\"a\\\"b\\n\"");
  EXPECT_EQ(JsonOf(kJsonOid, "{\"a\":\n [1]}"), "{\"a\":  [1]}") << "a row is one line";
}

TEST(JsonFormat, WritesArraysAsArrays) {
  EXPECT_EQ(JsonOf(1007, "{1,NULL,3}"), "[1,null,3]");
  EXPECT_EQ(JsonOf(1007, "{}"), "[]");
  EXPECT_EQ(JsonOf(1007, "{{1,2},{3,4}}"), "[[1,2],[3,4]]");
  EXPECT_EQ(JsonOf(1007, "[0:1]={1,2}"), "[1,2]");
  EXPECT_EQ(JsonOf(1009, R"({a,"b \"c\"","NULL",""})"), R"(["a","b \"c\"","NULL",""])");
  EXPECT_EQ(JsonOf(1000, "{t,f}"), "[true,false]");
  for (const char* text : {"{1", "{1,", "{1}}", "x", "", "{,}", "{{{{{{{1}}}}}}}"}) {
    EXPECT_EQ(JsonOf(1007, text), "\"" + std::string(text) + "\"") << "no array: as text";
  }
}

TEST(JsonFormat, GivesEachColumnAKeyOfItsOwn) {
  EXPECT_EQ(JsonKeysOf({{"n"}, {"n"}, {"n_2"}, {"n"}}), (std::vector<std::string>{"\"n\"", "\"n_3\"", "\"n_2\"", "\"n_4\""}));
}

}  // namespace
}  // namespace tusk::sql::shell
