#include "ingest/databases/polling/watermark.h"

#include <gtest/gtest.h>

#include "ingest/databases/polling/polling_options.h"

namespace tusk::databases::polling {
namespace {

using std::chrono::seconds;

TEST(Watermark, PassesAValueOnlyAfterAPollThatBeganOneOverlapLater) {
  Watermark watermark("", seconds(60));
  const auto poll = [&](int began, int ended, const std::string& greatest) {
    watermark.OnPolled(Watermark::TimePoint(seconds(began)), Watermark::TimePoint(seconds(ended)), greatest);
    return watermark.settled();
  };
  EXPECT_EQ(poll(0, 5, "10"), "");
  EXPECT_EQ(poll(30, 31, "20"), "");
  EXPECT_EQ(poll(64, 70, "20"), "");
  EXPECT_EQ(poll(65, 71, "20"), "10");
  EXPECT_EQ(poll(91, 92, ""), "20");
  EXPECT_EQ(poll(500, 501, "30"), "20");
}

TEST(EarlierTimestamp, KeepsTheFormAndRoundsDown) {
  EXPECT_EQ(EarlierTimestamp("2026-01-01 00:00:30.5+00", seconds(60)), "2025-12-31 23:59:30+00");
  EXPECT_EQ(EarlierTimestamp("2026-03-01 00:00:00", std::chrono::milliseconds(1)), "2026-02-28 23:59:59");
  for (const char* unknown : {"", "-infinity", "1044-03-15 00:00:00 BC", "12345-01-01 00:00:00"})
    EXPECT_EQ(EarlierTimestamp(unknown, seconds(1)), "");
}

TEST(PollingOptions, RefusesWhatItWouldIgnore) {
  EXPECT_EQ(ParsePollingOptions({{"check_column", "at"}, {"overlap", "5m"}}).value().overlap, seconds(300));
  EXPECT_FALSE(ParsePollingOptions({}).ok());
  EXPECT_FALSE(ParsePollingOptions({{"check_column", "at"}, {"status_column", "s"}}).ok());
  EXPECT_FALSE(ParsePollingOptions({{"check_column", "at"}, {"done_value", "x"}}).ok());
  EXPECT_FALSE(ParsePollingOptions({{"check_column", "at"}, {"poll_interval", "0s"}}).ok());
  EXPECT_FALSE(ParsePollingOptions({{"status_column", "s"}, {"overlap", "1s"}}).ok());
  EXPECT_FALSE(ParsePollingOptions({{"status_column", "s"}, {"done_value", "1"}}).ok());
}

}  // namespace
}  // namespace tusk::databases::polling
