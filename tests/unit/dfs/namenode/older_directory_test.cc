// DataNodes know generation stamps that this namespace has not issued: another copy of the NameNode's directory was in use.
#include <gmock/gmock.h>

#include "dfs/protocol/convert.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using Origin = GenerationHistory::Origin;

TEST(GenerationHistory, TellsIssuedStampsFromSkippedAndFutureOnes) {
  GenerationHistory history;
  history.SetSkips({{10, 20, 0}, {21, 21, 0}, {25, 40, 777}, {40, 50, 0}});
  history.SetNextGeneration(52);
  const std::vector<std::pair<uint64_t, Origin>> expected = {
      {9, Origin::kIssued},  {10, Origin::kAbandoned}, {19, Origin::kAbandoned}, {20, Origin::kIssued},  {21, Origin::kIssued},
      {24, Origin::kIssued}, {25, Origin::kAbandoned}, {39, Origin::kAbandoned}, {40, Origin::kForeign}, {49, Origin::kForeign},
      {50, Origin::kIssued}, {51, Origin::kIssued},    {52, Origin::kForeign}};
  for (const auto& [stamp, origin] : expected) EXPECT_EQ(history.OriginOf(Generation(stamp)), origin) << stamp;
  EXPECT_EQ(history.LastIssued(), Generation(51));
  history.SetNextGeneration(50);
  EXPECT_EQ(history.LastIssued(), Generation(24));
}

class OlderDirectory : public CoreFixture {
 protected:
  OlderDirectory() {
    clock.Advance(std::chrono::hours(24 * 1000));  // into the years in which the clock yields stamps
    AddNodes(3);
    old_block = WriteFile("/old", {100})[0];
    newer_block = {BlockId(old_block.id.value() + 1), Generation(old_block.generation.value() + 1), 200};
    RestartAndJoin();
  }
  // Node 3 stays away.
  void RestartAndJoin() {
    options.skip_stamps = true;
    Restart(true);
    beating = {1, 2};
    for (const uint64_t node : beating) {
      JoinNode(NodeInfo(node, "/rack1"));
      ReportAll(node, {old_block});
    }
  }
  Status Register(uint64_t node, const Block& highest, uint64_t epoch = 0) {
    return Call<kRegister>([&](auto request) {
      ToWire(NodeInfo(node, "/rack1"), request.initNode());
      request.setInstance(1);
      request.setClusterId(options.cluster_id);
      request.setEpoch(epoch);
      ToWire(highest, request.initHighest());
    });
  }
  // As a DataNode of the last release does it: only its report tells what it has.
  void ReturnWithNewerBlock() {
    JoinNode(NodeInfo(3, "/rack1"));
    beating.push_back(3);
    ReportAll(3, {old_block, newer_block});
  }
  Status Leave(bool force) {
    return Call<kSafeMode>([&](auto request) {
      request.setAction(wire::SafeModeRequest::Action::LEAVE);
      request.setForce(force);
    });
  }
  std::vector<Block> DeletedAt(uint64_t node) {
    std::vector<Block> deleted;
    for (const NodeCommand& order : Beat(node)) {
      if (order.kind == NodeCommand::Kind::kInvalidate) deleted.insert(deleted.end(), order.blocks.begin(), order.blocks.end());
    }
    return deleted;
  }

  Block old_block, newer_block;
};

TEST_F(OlderDirectory, EntersSafeModeAndOnlyForceExitLeavesIt) {
  ASSERT_FALSE(core->safe_mode.on());
  ReturnWithNewerBlock();
  EXPECT_EQ(Mkdir("/d").code(), Code::kSafeMode);
  const Status refused = Leave(false);
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), testing::AllOf(testing::HasSubstr("node3"), testing::HasSubstr("-safemode forceExit")));
  Advance(std::chrono::seconds(30));
  EXPECT_TRUE(core->safe_mode.on());
  EXPECT_TRUE(DeletedAt(3).empty());
  ASSERT_TRUE(Leave(true).ok());
  EXPECT_TRUE(Mkdir("/d").ok());
}

TEST_F(OlderDirectory, KeepsItsTrashUntilTheGracePeriodEnds) {
  const std::string checkpoint = "/user/ann/.Trash/231114221320";
  ASSERT_TRUE(Mkdir(checkpoint).ok());
  ReturnWithNewerBlock();
  ASSERT_TRUE(Leave(true).ok());
  core->trash.SetIntervals(std::chrono::hours(24), std::chrono::hours(1));
  const auto empty_trash = [&] {
    asio::co_spawn(context, core->trash.Step(*core), asio::detached);
    Poll();
  };
  empty_trash();
  EXPECT_TRUE(StatPath(checkpoint).ok());
  clock.Advance(options.blocks.unknown_grace);
  empty_trash();
  EXPECT_EQ(StatPath(checkpoint).status().code(), Code::kNotFound);
}

TEST_F(OlderDirectory, GivesOutNothingThatALateNodeHoldsAndStillRecognisesItsBlocks) {
  for (int run = 0; run < 3; ++run) {
    clock.Advance(std::chrono::seconds(1));
    RestartAndJoin();
    const InodeId inode = *CreateFile("/new" + std::to_string(run), client);
    const Block given = NextBlock(inode, client)->block;
    EXPECT_GT(given.id, newer_block.id);
    EXPECT_GT(given.generation, newer_block.generation);
  }
  ASSERT_TRUE(Register(3, newer_block).ok());
  EXPECT_TRUE(core->safe_mode.awaits_confirmation()) << "before any report";
}

TEST_F(OlderDirectory, AReplicaThatWasAppendedToSinceIsEvidenceAndIsNeverDeleted) {
  options.blocks.unknown_grace = std::chrono::seconds(0);
  RestartAndJoin();
  ReportAll(1, {{old_block.id, newer_block.generation, 150}});
  EXPECT_TRUE(core->safe_mode.awaits_confirmation());
  ASSERT_TRUE(Leave(true).ok());
  Advance(std::chrono::seconds(2));
  EXPECT_TRUE(DeletedAt(1).empty());
}

TEST_F(OlderDirectory, KeepsNewerBlocksForTheGracePeriodAlsoAcrossRestarts) {
  options.blocks.unknown_grace = std::chrono::seconds(100);
  RestartAndJoin();
  ReturnWithNewerBlock();
  RestartAndJoin();
  EXPECT_TRUE(core->safe_mode.awaits_confirmation()) << "a restart is no confirmation";
  ASSERT_TRUE(Leave(true).ok());
  RestartAndJoin();
  ReturnWithNewerBlock();
  EXPECT_FALSE(core->safe_mode.on()) << "one confirmation is enough";
  Advance(std::chrono::seconds(99));
  EXPECT_EQ(core->blocks.orders.Retained(), 1u);
  EXPECT_TRUE(DeletedAt(3).empty());
  Advance(std::chrono::seconds(2));
  EXPECT_EQ(DeletedAt(3), std::vector<Block>{newer_block});
}

TEST_F(OlderDirectory, ContinuesPastTheHighestStampsSeenWhenTheClockIsBehind) {
  const uint64_t ahead = 2 * StampFloor(clock.WallMillis());
  ASSERT_TRUE(Register(3, {BlockId(ahead), Generation(ahead + 5), 0}).ok());
  ASSERT_TRUE(Leave(true).ok());
  const InodeId inode = *CreateFile("/new", client);
  const Block given = NextBlock(inode, client)->block;
  EXPECT_GT(given.id.value(), ahead);
  EXPECT_GT(given.generation.value(), ahead + 5);
}

TEST_F(OlderDirectory, BlocksOfFilesThatWereDeletedWhileANodeWasAwayNeedNoOperator) {
  ASSERT_TRUE(*DeletePath("/old"));
  Restart();  // without the state, and so without the pending deletions
  JoinNode(NodeInfo(3, "/rack1"));
  ReportAll(3, {old_block});
  EXPECT_FALSE(core->safe_mode.on());
  EXPECT_EQ(DeletedAt(3), std::vector<Block>{old_block});
}

TEST_F(OlderDirectory, TheCurrentDirectoryOvertakesTheEpochOfAnOlderCopy) {
  ASSERT_TRUE(Register(1, old_block, 40).ok());
  EXPECT_EQ(core->options.epoch, 41u);
  EXPECT_EQ(log->hard_state().term, 41u);
  EXPECT_FALSE(core->safe_mode.awaits_confirmation());
}

TEST_F(OlderDirectory, BlocksOnBothSidesOfAJumpAreRepairedAfterARestart) {
  const Block later = WriteFile("/later", {100})[0];
  ASSERT_GT(later.id.value() - old_block.id.value(), uint64_t{1} << 40);
  Restart();
  beating = {1, 2};
  for (const uint64_t node : beating) JoinNode(NodeInfo(node, "/rack1"));
  ReportAll(1, {old_block, later});
  ReportAll(2, {});
  Advance(std::chrono::seconds(11));
  EXPECT_EQ(core->blocks.copies.planned(), 2u);
}

}  // namespace
}  // namespace tusk::dfs::namenode
