#include "ingest/databases/binlog/gtid.h"

#include <gtest/gtest.h>

namespace tusk::databases::binlog {
namespace {

GtidSet OfMySql(const std::string& ranges) {
  return *GtidSet::Parse(Flavor::kMySql, "3E11FA47-71CA-11E1-9E33-C80AA9429562:" + ranges);
}

TEST(GtidSet, JoinsRangesThatTouchOrOverlap) {
  EXPECT_EQ(OfMySql("7:1-3:11:47-49:4-5:48-60:6").ToString(), "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-7:11:47-60");
}

TEST(GtidSet, ContainsOnlyWhatLiesInItsRanges) {
  EXPECT_TRUE(OfMySql("1-5:7-9").Contains(OfMySql("2-5:9")));
  EXPECT_FALSE(OfMySql("1-5:7-9").Contains(OfMySql("5-7")));
  EXPECT_FALSE(OfMySql("1-5").Contains(OfMySql("tag:1")));
  EXPECT_TRUE(OfMySql("1").Contains(GtidSet(Flavor::kMySql)));
}

TEST(GtidSet, ComparesMariaDbDomainsWhicheverServerWroteLast) {
  const auto set = *GtidSet::Parse(Flavor::kMariaDb, "0-2-10,\n7-1-3");
  EXPECT_TRUE(set.Contains(*GtidSet::Parse(Flavor::kMariaDb, "0-1-9,7-1-3")));
  EXPECT_FALSE(set.Contains(*GtidSet::Parse(Flavor::kMariaDb, "7-1-4")));
  EXPECT_FALSE(set.Contains(*GtidSet::Parse(Flavor::kMariaDb, "1-1-1")));
}

TEST(GtidSet, RefusesTheOtherServersForm) {
  EXPECT_FALSE(GtidSet::Parse(Flavor::kMySql, "0-1-5").ok());
  EXPECT_FALSE(GtidSet::Parse(Flavor::kMariaDb, OfMySql("1-5").ToString()).ok());
}

}  // namespace
}  // namespace tusk::databases::binlog
