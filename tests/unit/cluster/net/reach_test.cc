#include "cluster/net/reach.h"

#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

TEST(Reach, WaysAreReadAsTheyWereWritten) {
  Route route{.to = "node2/datanode", .host = "b", .found_role = "datanode", .found_name = "node3"};
  route.ports = {{"data", 9866, {ConnectOutcome::Kind::kFailed, "10.0.0.2", "Network is unreachable", 0.25}}};
  route.median_ms = 0.5;
  route.stalled = true;
  const std::vector<Route> read = ParseRoutes(ToJson(std::vector{route}));
  ASSERT_EQ(read.size(), 1u);
  EXPECT_EQ(read[0].found_name, "node3");
  EXPECT_EQ(read[0].median_ms, 0.5);
  EXPECT_TRUE(read[0].stalled);
  ASSERT_EQ(read[0].ports.size(), 1u);
  EXPECT_EQ(read[0].ports[0].outcome, route.ports[0].outcome);
}

TEST(Reach, AnotherServersAnswerHasNoRoutes) {
  for (const char* text : {"", "5", "{}", R"({"ways": 1})"}) EXPECT_TRUE(ParseRoutes(text).empty()) << text;
  EXPECT_EQ(ParseRoutes(R"({"ways": [{"ports": [{"state": "?", "number": 99999999}]}]})").size(), 1u);
}

TEST(Reach, OneSlowRequestOfAHundredIsNotThe99thPercentile) {
  std::vector<double> values(99, 1.0);
  values.push_back(50);
  EXPECT_EQ(MedianAndP99(values), std::pair(1.0, 1.0));
  values.push_back(40);
  EXPECT_EQ(MedianAndP99(values), std::pair(1.0, 40.0));
  EXPECT_EQ(MedianAndP99({}), std::pair(0.0, 0.0));
  EXPECT_EQ(MedianAndP99({3}), std::pair(3.0, 3.0));
}

}  // namespace
}  // namespace tusk::cluster
