// The expected values are those of PostgreSQL 15.
#include <gtest/gtest.h>

#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/array_text.h"
#include "sqlgateway/values/types/record_text.h"

namespace tusk::sql::types {
namespace {

using NestedTexts = std::vector<std::optional<std::string>>;

TEST(ArrayText, ReadsQuotesEscapesAndNulls) {
  EXPECT_EQ(ParseArrayText(R"({1,NULL, "a \"b",O'Neil , "NULL",x\,y})")->elements,
            (NestedTexts{"1", std::nullopt, "a \"b", "O'Neil", "NULL", "x,y"}));
}

TEST(ArrayText, ReadsTheLengthOfEachDimension) {
  EXPECT_EQ(ParseArrayText("{{1,2,3},{4,5,6}}")->lengths, (std::vector<size_t>{2, 3}));
  EXPECT_EQ(ParseArrayText("[1:2]={1,2}")->lengths, std::vector<size_t>{2});
  EXPECT_TRUE(ParseArrayText("{}")->lengths.empty());
}

TEST(ArrayText, RefusesMalformedTexts) {
  for (const char* text : {"", "1", "{1", "{1}}", "{,}", "{1,}", "{\"a}", "{{1,2},{3}}", "[1:3]={1,2}"})
    EXPECT_EQ(FromStatus(ParseArrayText(text).status()).code, "22P02") << text;
  EXPECT_EQ(FromStatus(ParseArrayText("{{{{{{{1}}}}}}}").status()).code, "54000");
}

TEST(ArrayText, RefusesOtherLowerBoundsAsUnsupported) {
  EXPECT_EQ(FromStatus(ParseArrayText("[0:1]={1,2}").status()).code, "0A000");
}

TEST(RecordText, TellsNullFromAnEmptyText) {
  EXPECT_EQ(*ParseRecordText(R"((1,,"","a ""b"))", 4), (NestedTexts{"1", std::nullopt, "", "a \"b"}));
  for (const char* text : {"(1)", "(1,2,3)", "1,2", "(1,2"})
    EXPECT_EQ(FromStatus(ParseRecordText(text, 2).status()).code, "22P02") << text;
}

}  // namespace
}  // namespace tusk::sql::types
