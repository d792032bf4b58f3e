#include "sqlgateway/storage/tables/partition_text.h"

#include <gtest/gtest.h>

namespace tusk::sql::tables {
namespace {

std::string TextOf(std::string_view type, std::string_view value) {
  const auto text = PartitionText(type, value);
  if (!text.ok()) return text.status().code() == Code::kInvalidArgument ? "refused" : text.status().ToString();
  return text->value_or("NULL");
}

TEST(PartitionText, TimesWithAZoneAreInUtc) {
  EXPECT_EQ(TextOf("timestamp", "2024-01-01 12:00:00+00"), "2024-01-01T12:00:00.000000Z");
  EXPECT_EQ(TextOf("timestamp", "2024-01-01 00:30:00.5+05:45"), "2023-12-31T18:45:00.500000Z");
  EXPECT_EQ(TextOf("timestamp", "2024-02-28 23:30:00-0130"), "2024-02-29T01:00:00.000000Z");
  EXPECT_EQ(TextOf("timestamp", "2024-01-01T12:00:00.000005Z"), "2024-01-01T12:00:00.000005Z");
  EXPECT_EQ(TextOf("timestamp", "1969-12-31 23:59:59.999999"), "1969-12-31T23:59:59.999999Z");
}

TEST(PartitionText, TimesWithoutAZoneStayAsTheyAre) {
  EXPECT_EQ(TextOf("timestamp_ntz", "2024-01-01 12:00:00"), "2024-01-01 12:00:00.000000");
  EXPECT_EQ(TextOf("timestamp_ntz", "2024-01-01 12:00:00+01"), "refused");
}

TEST(PartitionText, OtherValuesStayAsTheyAre) {
  EXPECT_EQ(TextOf("string", "a b/ü"), "a b/ü");
  EXPECT_EQ(TextOf("string", ""), "NULL");
  EXPECT_EQ(TextOf("decimal(10,2)", "-1.50"), "-1.50");
  EXPECT_EQ(TextOf("date", "2024-02-29"), "2024-02-29");
  EXPECT_EQ(TextOf("boolean", "true"), "true");
}

TEST(PartitionText, RefusesWhatOthersCouldNotRead) {
  for (const std::string_view date : {"infinity", "2024-02-30", "2024-2-3", "0044-03-15 (BC)", "12024-01-01"}) {
    EXPECT_EQ(TextOf("date", date), "refused") << date;
    EXPECT_EQ(TextOf("timestamp", std::string(date) + " 12:00:00"), "refused") << date;
  }
  EXPECT_EQ(TextOf("timestamp", "2024-01-01 12:00:00+00 x"), "refused");
  EXPECT_EQ(TextOf("timestamp", "2024-01-01 12:00"), "refused");
  EXPECT_EQ(TextOf("boolean", "t"), "refused");
}

}  // namespace
}  // namespace tusk::sql::tables
