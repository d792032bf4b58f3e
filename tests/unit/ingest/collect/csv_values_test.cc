#include "ingest/collect/csv_values.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ingest/collect/record_splitter.h"

namespace tusk::collect {
namespace {

std::string RespelledRow(const std::string& object, char mark, text::Spelling stated = {}) {
  using enum sql::StreamColumn::Kind;
  const auto row = RespellCsvRecord(object + mark, {{"code", kText}, {"price", kNumber}, {"day", kDay}}, stated);
  return row.ok() ? *row : row.status().message();
}

TEST(CsvValues, AreRespelledOnlyForNumbersAndDates) {
  EXPECT_EQ(RespelledRow(R"({"code":"1.500","PRICE":"1.210,50","day":"31.12.2026","other":"2,5"})", kSemicolonRowMark),
            R"({"code":"1.500","PRICE":"1210.50","day":"2026-12-31","other":"2,5"})");
  EXPECT_EQ(RespelledRow(R"({"price":"1.500","day":" "})", kCsvRowMark), R"({"price":"1.500","day":null})");
}

TEST(CsvValues, WithTwoMeaningsNeedASetting) {
  const std::string price = R"({"price":"1.500"})", day = R"({"day":"01/02/2026"})";
  EXPECT_THAT(RespelledRow(price, kSemicolonRowMark), ::testing::HasSubstr("set decimal"));
  EXPECT_EQ(RespelledRow(price, kSemicolonRowMark, {.decimal_mark = text::DecimalMark::kComma}), R"({"price":"1500"})");
  EXPECT_THAT(RespelledRow(day, kCsvRowMark), ::testing::HasSubstr("set dates"));
  EXPECT_EQ(RespelledRow(day, kCsvRowMark, {.date_order = text::DateOrder::kDayFirst}), R"({"day":"2026-02-01"})");
}

}  // namespace
}  // namespace tusk::collect
