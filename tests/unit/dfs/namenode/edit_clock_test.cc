#include "dfs/namenode/edits/edit_clock.h"

#include <gtest/gtest.h>

namespace tusk::dfs::namenode {
namespace {

TEST(EditClock, IsTheTimeOfDayUnlessTheNamespaceIsAhead) {
  SimulatedClock clock;
  EditClock edits;
  EXPECT_EQ(edits.NowMillis(clock, 0), clock.WallMillis());
  EXPECT_EQ(edits.NowMillis(clock, clock.WallMillis()), clock.WallMillis());
}

TEST(EditClock, AdvancesWithinTwoMillisecondsUntilTheTimeOfDayHasCaughtUp) {
  SimulatedClock clock;
  EditClock edits;
  int64_t namespace_ms = clock.WallMillis() + 1000;
  for (int step = 0; step < 1100; ++step) {
    clock.Advance(std::chrono::milliseconds(2));
    const int64_t now_ms = edits.NowMillis(clock, namespace_ms);
    ASSERT_GT(now_ms, namespace_ms) << step;
    namespace_ms = now_ms;
  }
  EXPECT_EQ(namespace_ms, clock.WallMillis());
}

}  // namespace
}  // namespace tusk::dfs::namenode
