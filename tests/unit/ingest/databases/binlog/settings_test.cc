#include "ingest/databases/binlog/settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::databases::binlog {
namespace {

TEST(BinlogSettings, NameAllThatMariaDbsDefaultsLack) {
  const ServerSettings defaults{{"log_bin", "OFF"},           {"binlog_format", "MIXED"},        {"binlog_row_image", "FULL"},
                                {"log_slave_updates", "OFF"}, {"binlog_row_metadata", "NO_LOG"}, {"Slaves_running", "0"}};
  EXPECT_THAT(CheckSettings(Flavor::kMariaDb, defaults).message(),
              testing::HasSubstr(
                  "set log_bin=ON (it is OFF), binlog_format=ROW (it is MIXED), binlog_row_metadata=FULL (it is NO_LOG) in"));
}

TEST(BinlogSettings, RequireThatAReplicaLogsWhatItReceives) {
  const ServerSettings replica{{"binlog_row_metadata", "FULL"}, {"log_slave_updates", "OFF"}, {"Slaves_running", "1"}};
  EXPECT_THAT(CheckSettings(Flavor::kMariaDb, replica).message(), testing::HasSubstr("log_slave_updates=ON"));
}

TEST(BinlogSettings, RefuseAnyFilter) {
  EXPECT_TRUE(CheckLogFilters("", "").ok());
  EXPECT_FALSE(CheckLogFilters("shop", "").ok());
  EXPECT_FALSE(CheckLogFilters("", "mysql").ok());
}

}  // namespace
}  // namespace tusk::databases::binlog
