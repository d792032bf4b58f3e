#include "dfs/namenode/watch_table.h"

#include <gmock/gmock.h>

#include <numeric>

namespace tusk::dfs::namenode {
namespace {

TEST(WatchTable, TriggersAWatchOnceAndForgetsItsOtherKeys) {
  WatchTable table;
  ASSERT_TRUE(table.OpenSession(1, "ann", {}).ok());
  ASSERT_TRUE(table.Add(1, 10, {100, 101, 100}));
  ASSERT_TRUE(table.Add(1, 11, {101}));
  table.Changed({.hash = 100});
  table.Changed({.hash = 101});
  EXPECT_THAT(table.EndEdit(), ::testing::ElementsAre(1));
  EXPECT_THAT(table.TakeTriggered(1), ::testing::ElementsAre(10, 11));
  EXPECT_EQ(table.size(), 0u);
}

TEST(WatchTable, IsBoundedAndFreesWhatASilentClientHeld) {
  WatchTable table;
  std::vector<size_t> keys(WatchTable::kMaxKeys);
  std::iota(keys.begin(), keys.end(), 0);
  ASSERT_TRUE(table.OpenSession(1, "ann", {}).ok());
  ASSERT_TRUE(table.Add(1, 10, {1}));
  EXPECT_FALSE(table.Add(1, 11, keys));
  const TimePoint later = TimePoint() + WatchTable::kSessionTimeout;
  EXPECT_EQ(table.Renew(1, "bob", later).code(), Code::kNotFound);
  table.Expire(later);
  EXPECT_EQ(table.Renew(1, "ann", later).code(), Code::kNotFound);
  EXPECT_EQ(table.size(), 0u);
}

}  // namespace
}  // namespace tusk::dfs::namenode
