#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "cluster/console/rates/readings.h"

namespace tusk::console {
namespace {

const mr::Viewer kAdministrator{"root", true};

TEST(SumOfMetric, AddsTheSeriesOfExactlyThatMetric) {
  constexpr std::string_view kText = "# TYPE a counter\na{x=\"1 2\"} 1.5\na{x=\"3\"} 2e3\na_total 7\nb NaN\nc 4";
  EXPECT_EQ(SumOfMetric(kText, "a"), 2001.5);
  EXPECT_EQ(SumOfMetric(kText, "b"), std::nullopt);
  EXPECT_EQ(SumOfMetric(kText, "c"), 4);
}

TEST(RateHistory, AddsTheGrowthOfSourcesThroughRestartsAndSilence) {
  RateHistory history;
  const auto of = [](const char* source, double value) { return Reading{{"c"}, source, value, true}; };
  history.Add(1, 0, {of("a", 100)});
  history.Add(2, 10'000, {of("a", 150), of("b", 1e6)});
  history.Add(3, 20'000, {of("a", 20), of("b", 1e6 + 10)});
  history.Add(4, 30'000, {});
  history.Add(5, 40'000, {of("a", 500)});
  EXPECT_THAT(history.ToJson({"c"}, kAdministrator), ::testing::HasSubstr("[null,5.000000,3.000000,null,null]"));
}

TEST(RateHistory, ShowsAStreamOnlyToItsOwnerAndAdministrators) {
  std::vector<Reading> readings;
  AddReadings({}, "/streams.json", R"({"streams":[{"id":"job_1","name":"pay","user":"ann","lag_ms":1500}]})", &readings);
  RateHistory history;
  history.Add(1, 0, readings);
  EXPECT_THAT(history.ToJson({"stream_lag"}, {"ann", false}), ::testing::HasSubstr("[1.500000]"));
  EXPECT_THAT(history.ToJson({"stream_lag"}, kAdministrator), ::testing::HasSubstr("pay"));
  EXPECT_THAT(history.ToJson({"stream_lag"}, {"bob", false}), ::testing::HasSubstr("\"series\":[]"));
}

TEST(RateHistory, KeepsABoundedNumberOfSamplesAndSeries) {
  RateHistory history;
  std::vector<Reading> many{{{"total"}, "", 1}};
  for (size_t i = 0; i < kMaxLabeledSeries + 5; ++i) many.push_back({{"lag", std::to_string(i)}, "", 1});
  history.Add(0, 0, many);
  const std::string full = history.ToJson({"lag", "total"}, kAdministrator);
  EXPECT_EQ(static_cast<size_t>(std::ranges::count(full, '{')), 1 + kMaxLabeledSeries + 1);
  EXPECT_THAT(full, ::testing::HasSubstr("\"is_full\":true"));
  for (int64_t i = 1; i <= 360; ++i) history.Add(i, i, {});
  EXPECT_THAT(history.ToJson({"lag"}, kAdministrator), ::testing::StartsWith("{\"times_ms\":[1,2,"));
  EXPECT_THAT(history.ToJson({"lag"}, kAdministrator), ::testing::EndsWith("360],\"is_full\":false,\"series\":[]}"));
}

}  // namespace
}  // namespace tusk::console
