#include "ingest/databases/capture/subscription_state.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::databases::capture {
namespace {

class SubscriptionStates : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(static_cast<dfs::FileSystem&>(files_).Mkdirs("/s").ok()); }

  bool Commits(const SubscriptionState& next, const std::string& job) {
    const auto moves = StageState(files_, "/s", next, job + std::to_string(next.batches));
    return moves.ok() && files_.RenameAll(*moves).ok() && DeleteUnusedStates(files_, "/s").ok();
  }

  tusk::testing::FakeFileSystem files_;
};

TEST_F(SubscriptionStates, AreReadAsTheyWereCommitted) {
  EXPECT_EQ(*LoadState(files_, "/s"), SubscriptionState());
  const TableState table{{{"s", "t"}, {{"id", "integer", 1}, {"v", "text", 3}}, {1}}, "r", {"v"}, "stopped", 7};
  const SubscriptionState state{1, "0/1", 2, 3, 4, {{table.table.name, table}}};
  ASSERT_TRUE(Commits(state, "a"));
  EXPECT_EQ(*LoadState(files_, "/s"), state);
}

TEST_F(SubscriptionStates, CannotBeCommittedByAJobThatIsBehind) {
  for (int64_t batch = 1; batch <= 4; ++batch) {
    ASSERT_TRUE(Commits({.batches = batch, .position = "new"}, "a"));
    for (int64_t old = 1; old <= batch; ++old)
      EXPECT_FALSE(Commits({.batches = old, .position = "stale"}, "b" + std::to_string(batch)));
    EXPECT_EQ(LoadState(files_, "/s")->position, "new");
  }
}

}  // namespace
}  // namespace tusk::databases::capture
