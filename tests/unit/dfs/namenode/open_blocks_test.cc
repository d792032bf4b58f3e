// A block that is being written is counted, repaired and kept in snapshots like a finished one.
#include <algorithm>

#include "tests/unit/dfs/namenode/writer_fixture.h"

namespace tusk::dfs::namenode {
namespace {

// One open block on three of four nodes. It has 100 bytes, of which 80 are synced.
class OpenBlockCare : public WriterFixture {
 protected:
  OpenBlockCare() {
    const CreatedFile created = CreateFileWithBlock("/log", client, false, 3, false);
    EXPECT_TRUE(created.status.ok()) << created.status;
    inode = created.inode;
    block = {created.first.block.id, created.first.block.generation, 100};
    pipeline = Ids(created.first.locations);
    for (const uint64_t node : beating) ReplicaOn(node) = {block, 80, true};
    spare = *std::ranges::find_if(beating, [this](uint64_t node) { return std::ranges::count(pipeline, node) == 0; });
  }

  ProbedReplica& ReplicaOn(uint64_t node) { return open_replicas[{node, block.id}]; }
  void DeclareDead(uint64_t node) {
    std::erase(beating, node);
    while (core->blocks.nodes().IsLive(DataNodeId(node))) Advance(std::chrono::seconds(1));
  }
  // Returns the first order that a node gets within 30 seconds. Its `primary` is 0 if there is none.
  Ordered NextOrder() {
    for (int second = 0; second < 30; ++second) {
      Advance(std::chrono::seconds(1));
      AnswerProbes();
      for (const uint64_t node : beating) {
        const std::vector<NodeCommand> orders = Beat(node);
        if (!orders.empty()) return {node, orders.front()};
      }
    }
    return {};
  }
  PipelineRepair AskedRepair() { return core->blocks.open_blocks.RepairFor(block.id).value_or(PipelineRepair()); }
  Status TakeSnapshot(const std::string& name) {
    Status done;
    for (const auto action : {wire::SnapshotRequest::Action::ALLOW, wire::SnapshotRequest::Action::CREATE}) {
      done = Call<kSnapshot>([&](auto request) {
        FillCaller(request.initCaller(), client);
        request.setPath("/");
        request.setAction(action);
        request.setName(name);
      });
    }
    return done;
  }

  InodeId inode;
  Block block;
  std::vector<uint64_t> pipeline;
  uint64_t spare = 0;
};

TEST_F(OpenBlockCare, LeavesAHealthyPipelineAlone) {
  EXPECT_EQ(NextOrder().primary, 0U);
  EXPECT_EQ(AskedRepair().block, Block());
  EXPECT_EQ(core->blocks.under_replicated(), 0U);
}

TEST_F(OpenBlockCare, AsksTheWriterToReplaceADeadNodeAndThenInterruptsIt) {
  DeclareDead(pipeline[1]);
  EXPECT_EQ(core->blocks.under_replicated(), 1U);
  EXPECT_EQ(AskedRepair().failed, std::vector{DataNodeId(pipeline[1])});
  EXPECT_EQ(AskedRepair().additions, 1);
  const Ordered order = NextOrder();
  EXPECT_EQ(order.primary, pipeline[0]);
  EXPECT_EQ(order.command.kind, NodeCommand::Kind::kInterrupt);
  EXPECT_EQ(order.command.blamed, DataNodeId(pipeline[1]));
  EXPECT_EQ(NextOrder().command.kind, NodeCommand::Kind::kInterrupt) << "a block that can still grow is never copied";
}

TEST_F(OpenBlockCare, InterruptsAnIdleWriterWhoseMiddleNodeHasDiedBeforeItCopies) {
  ReplicaOn(pipeline[2]).has_writer = false;
  DeclareDead(pipeline[1]);
  const Ordered order = NextOrder();
  EXPECT_EQ(order.primary, pipeline[0]);
  EXPECT_EQ(order.command.kind, NodeCommand::Kind::kInterrupt);
  EXPECT_EQ(order.command.blamed, DataNodeId(pipeline[1]));
  ReplicaOn(pipeline[0]).has_writer = false;
  Ordered next = NextOrder();
  // One round of probes may have begun before the interruption.
  if (next.command.kind == NodeCommand::Kind::kInterrupt) next = NextOrder();
  EXPECT_EQ(next.command.kind, NodeCommand::Kind::kTransfer);
}

TEST_F(OpenBlockCare, CopiesTheLongestReplicaOfAStoppedPipeline) {
  ReplicaOn(pipeline[1]) = {{block.id, block.generation, 80}, 80, false};
  DeclareDead(pipeline[0]);
  const Ordered order = NextOrder();
  EXPECT_EQ(order.primary, pipeline[2]);
  EXPECT_TRUE(order.command.is_open);
  EXPECT_EQ(Ids(order.command.targets), std::vector{spare});
  Received(spare, block);
  EXPECT_EQ(NextOrder().primary, 0U);
  EXPECT_EQ(core->blocks.under_replicated(), 0U);
  EXPECT_EQ(Holders("/log").size(), 3U);
  EXPECT_TRUE(StatPath("/log")->under_construction);
}

TEST_F(OpenBlockCare, CopiesNothingFromAPipelineThatItsWriterIsResuming) {
  ReplicaOn(pipeline[1]).has_writer = false;
  ReplicaOn(pipeline[2]).block.generation = Generation(block.generation.value() + 1);
  DeclareDead(pipeline[0]);
  EXPECT_NE(NextOrder().command.kind, NodeCommand::Kind::kTransfer);
}

TEST_F(OpenBlockCare, DoesNotInterruptAWriterWithoutASpareNode) {
  DeclareDead(spare);
  DeclareDead(pipeline[2]);
  EXPECT_EQ(NextOrder().primary, 0U);
  EXPECT_EQ(AskedRepair().block, Block());
  EXPECT_EQ(core->blocks.under_replicated(), 1U);
}

TEST_F(OpenBlockCare, CountsABlockWithoutLiveNodesAsMissingAlsoAfterARestart) {
  for (const uint64_t node : pipeline) DeclareDead(node);
  EXPECT_EQ(core->blocks.missing(), 1U);
  EXPECT_EQ(TakeSnapshot("s").code(), Code::kFailedPrecondition);
  Restart(true);
  Tick();
  EXPECT_EQ(core->blocks.missing(), 1U);
}

TEST_F(OpenBlockCare, DoesNotTakeABlockWhoseDisksHaveFailedForEmpty) {
  NextOrder();
  for (const uint64_t node : pipeline) ReplicaOn(node) = {{block.id, Generation(), 0}, 0, false};
  NextOrder();
  EXPECT_EQ(core->blocks.missing(), 1U);
  EXPECT_TRUE(Holders("/log").empty());
  ASSERT_TRUE(TakeLease("/log", other).ok());
  EXPECT_GT(NextOrder().command.block.length, 0U) << "the recovery must not drop the block";
}

TEST_F(OpenBlockCare, GivesEachSnapshotTheBytesThatAllReplicasHadSynced) {
  ReplicaOn(pipeline[2]).synced = 100;
  ASSERT_TRUE(TakeSnapshot("first").ok());
  for (const uint64_t node : pipeline) ReplicaOn(node).synced = 100;
  ASSERT_TRUE(TakeSnapshot("second").ok());
  block.length = 130;
  for (const uint64_t node : pipeline) Received(node, block);
  ASSERT_TRUE(CompleteFile(inode, client, block).ok());
  Restart();
  EXPECT_EQ(StatPath("/.snapshot/first/log")->length, 80U);
  EXPECT_EQ(StatPath("/.snapshot/second/log")->length, 100U);
  EXPECT_EQ(StatPath("/log")->length, 130U);
}

TEST_F(OpenBlockCare, ReplacesAReplicaThatIsShorterAfterARestart) {
  for (const uint64_t node : pipeline) ReplicaOn(node) = {block, 100, false, true};
  ReplicaOn(pipeline[0]) = {{block.id, block.generation, 30}, 30, false, true};
  ASSERT_TRUE(TakeSnapshot("s").ok());
  EXPECT_EQ(StatPath("/.snapshot/s/log")->length, 100U);
  EXPECT_EQ(Holders("/log").size(), 2U);
  EXPECT_EQ(NextOrder().command.block, block);
}

TEST_F(OpenBlockCare, KeepsADamagedReplicaUntilItsReplacementHasJoined) {
  ReplicaOn(pipeline[0]).is_damaged = true;
  Ordered order = NextOrder();
  if (order.primary == 0) order = NextOrder();
  EXPECT_EQ(order.primary, pipeline[0]);
  EXPECT_EQ(order.command.blamed, DataNodeId(pipeline[0]));
  EXPECT_EQ(core->blocks.under_replicated(), 1U);
  EXPECT_EQ(Holders("/log").size(), 2U);
  EXPECT_TRUE(AskedRepair().failed.empty());
  EXPECT_EQ(AskedRepair().leaving, std::vector{DataNodeId(pipeline[0])});
  for (const uint64_t node : pipeline) ReplicaOn(node).has_writer = false;
  for (int i = 0; i < 3 && !order.command.is_open; ++i) order = NextOrder();
  EXPECT_NE(order.primary, pipeline[0]);
  EXPECT_EQ(Ids(order.command.targets), std::vector{spare});
}

TEST_F(OpenBlockCare, OverwritesADamagedReplicaOnlyBesideTwoGoodOnes) {
  DeclareDead(spare);
  ReplicaOn(pipeline[0]).is_damaged = true;
  EXPECT_EQ(NextOrder().primary, 0U) << "Hadoop's client would find no other node";
  EXPECT_EQ(AskedRepair().failed, std::vector{DataNodeId(pipeline[0])});
  ReplicaOn(pipeline[1]).is_damaged = true;
  EXPECT_EQ(NextOrder().primary, 0U);
  EXPECT_EQ(AskedRepair().block, Block());
}

TEST_F(OpenBlockCare, LetsReadersTryAllReplicasIfAllAreDamaged) {
  for (const uint64_t node : pipeline) ReplicaOn(node).is_damaged = true;
  EXPECT_EQ(NextOrder().primary, 0U);
  EXPECT_EQ(core->blocks.missing(), 1U);
  EXPECT_EQ(Holders("/log").size(), 3U);
}

TEST_F(OpenBlockCare, PrefersADamagedReplicaToShortOnesThatWouldHideBytes) {
  ReplicaOn(pipeline[0]).is_damaged = true;
  NextOrder();
  for (const uint64_t node : {pipeline[1], pipeline[2]}) ReplicaOn(node) = {{block.id, block.generation, 30}, 30, false, true};
  for (int i = 0; i < 3; ++i) NextOrder();
  EXPECT_EQ(Holders("/log"), std::vector{pipeline[0]});
}

TEST_F(OpenBlockCare, RemembersThatTheWriterPolls) {
  EXPECT_FALSE(core->blocks.open_blocks.Describe(block.id).value_or(OpenBlockView()).writer_polls);
  const Status renewed = Call<kRenewLease>([&](auto request) {
    FillCaller(request.initCaller(), client);
    request.initOpenBlocks(1).set(0, block.id.value());
  });
  ASSERT_TRUE(renewed.ok()) << renewed;
  EXPECT_TRUE(core->blocks.open_blocks.Describe(block.id).value_or(OpenBlockView()).writer_polls);
}

TEST_F(OpenBlockCare, VisitsManyBlocksInTurnAndFasterAfterANodeHasDied) {
  constexpr size_t kBlocks = 3 * OpenBlocks::kBlocksPerTick;
  Advance(std::chrono::seconds(30));
  for (size_t i = 1; i <= kBlocks; ++i) {
    core->blocks.Load(inode, {BlockId(block.id.value() + i), block.generation, Generation(), 1, 1, true, {DataNodeId(spare)}});
    core->blocks.Load(inode, {BlockId(block.id.value() + kBlocks + i), block.generation, Generation(), 1, 1, true, {}});
  }
  for (int tick = 0; tick < 7; ++tick) {
    const uint64_t before = core->blocks.missing();
    Tick();
    EXPECT_LE(core->blocks.missing() - before, OpenBlocks::kBlocksPerTick);
  }
  EXPECT_EQ(core->blocks.missing(), kBlocks);
  DeclareDead(spare);
  EXPECT_EQ(core->blocks.missing(), 2 * kBlocks);
}

TEST(OpenBlockPlan, EvictsOneOfTwoNodesOnlyForAWriterThatPollsAndNeverTheLast) {
  const ProbedReplica replica{{BlockId(1), Generation(1), 10}, 10, true};
  OpenBlockView view{
      replica.block, 2, {{DataNodeId(1), Duty::kLeaving, true, replica}, {DataNodeId(2), Duty::kInService, true, replica}}, 2};
  EXPECT_EQ(PlanOpenBlock(view, kGraceForLeavingNode, 0).step, OpenBlockPlan::Step::kNone);
  view.writer_polls = true;
  EXPECT_EQ(PlanOpenBlock(view, kGraceAfterFailure, 0).step, OpenBlockPlan::Step::kNone);
  EXPECT_EQ(PlanOpenBlock(view, kGraceForLeavingNode, 0).blamed, DataNodeId(1));
  view.replication = 1;
  view.holders.pop_back();
  EXPECT_EQ(PlanOpenBlock(view, kGraceForLeavingNode, 0).step, OpenBlockPlan::Step::kNone);
}

TEST(OpenBlockPlan, KeepsALeavingNodeUntilEnoughOthersCanTakeOver) {
  OpenBlockView view{{BlockId(1), Generation(1), 0}, 2, {{DataNodeId(1), Duty::kLeaving}, {DataNodeId(2), Duty::kInService}}, 1};
  EXPECT_FALSE(PlanPipelineRepair(view));
  view.nodes_in_service = 2;
  const PipelineRepair repair = PlanPipelineRepair(view).value_or(PipelineRepair());
  EXPECT_EQ(repair.leaving, std::vector{DataNodeId(1)});
  EXPECT_EQ(repair.additions, 1);
}

}  // namespace
}  // namespace tusk::dfs::namenode
