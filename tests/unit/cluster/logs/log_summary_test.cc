#include "cluster/logs/log_summary.h"

#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

TEST(LogSummary, CountsLevelsFormsAndLinesWithoutATime) {
  const auto lines = ReadLogText(
      "2026-03-01T12:00:00.000001Z D namenode a.cc:1] none\n"
      "2026-03-01T12:00:00.000001Z I namenode a.cc:1] one\n"
      "2026-03-01T12:00:00.000002Z F namenode a.cc:2] two\n"
      "    @ 0x1 Frame\n"
      R"({"ts":"2026-03-01T12:00:00.000003Z","level":"WARNING","message":"three"})",
      {.level = 'D'});
  const LogSummary summary = Summarize({{"namenode", "", ParseLogLines(ToJson(lines))}, {"jobtracker", "it is down", {}}});
  ASSERT_EQ(summary.counts.size(), 1u);
  const LogCounts& counts = summary.counts[0];
  EXPECT_EQ((std::vector{counts.lines, counts.with_time, counts.json}), (std::vector<size_t>{5, 4, 1}));
  EXPECT_EQ((std::vector{counts.errors, counts.warnings, counts.info, counts.debug}), (std::vector<size_t>{1, 1, 1, 1}));
}

TEST(LogSummary, ShowsTheLastFiveErrorsAndTheLastTenRecordsAboutSpeedOfAllDaemons) {
  std::vector<DaemonLog> logs{{"a", "", {}}, {"b", "", {}}};
  for (int64_t i = 0; i < 40; ++i) {
    logs[static_cast<size_t>(i / 2 % 2)].lines.push_back(
        {i, i % 2 == 0 ? 'E' : 'I', "", "", "", i % 2 == 0 ? "lost" : "slow request"});
  }
  const LogSummary summary = Summarize(logs);
  ASSERT_EQ(summary.errors.size(), 5u);
  EXPECT_EQ(summary.errors.front().line.micros, 30);
  ASSERT_EQ(summary.speed.size(), 10u);
  EXPECT_EQ(summary.speed.front().line.micros, 21);
}

}  // namespace
}  // namespace tusk::cluster
