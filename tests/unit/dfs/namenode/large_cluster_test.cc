// The summaries and samples that spare the block manager a look at every node must say what such a look would say.
#include <algorithm>
#include <set>

#include "tests/unit/dfs/namenode/block_parts_fixture.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

class NodeSummariesTest : public BlockParts {};

TEST_F(NodeSummariesTest, ListTheNodesThatAreToDeleteABlock) {
  NodeOrders orders{options, clock, *store, nodes, table, history};
  orders.Delete(3, Replica(1));
  orders.Delete(0, Replica(1));
  orders.Delete(0, Replica(1));
  orders.Delete(2, Replica(2));
  EXPECT_EQ(nodes.Deleting(BlockId(1)), (std::vector<NodeIndex>{0, 3}));
  orders.EndDeletion(0, BlockId(1));
  orders.EndDeletion(2, BlockId(1));
  EXPECT_EQ(nodes.Deleting(BlockId(1)), std::vector<NodeIndex>{3});
  EXPECT_EQ(nodes.Deleting(BlockId(2)), std::vector<NodeIndex>{2});
  EXPECT_TRUE(nodes.Deleting(BlockId(3)).empty());
}

TEST_F(NodeSummariesTest, FollowANodeToAnotherHostAndRack) {
  const uint64_t changes = nodes.rack_changes();
  nodes.Reindex(0);
  EXPECT_EQ(nodes.rack_changes(), changes);
  nodes[0].info.host = "host4";
  nodes[0].info.rack = "/new";
  nodes.Reindex(0);
  EXPECT_GT(nodes.rack_changes(), changes);
  EXPECT_TRUE(nodes.OnHost("host1").empty());
  EXPECT_TRUE(std::ranges::equal(nodes.OnHost("host4"), std::vector<NodeIndex>{0, 3}));
  EXPECT_EQ(nodes.racks_in_service(), 3u);
  nodes[0].duty = Duty::kLeaving;
  nodes.Reindex(0);
  EXPECT_EQ(nodes.racks_in_service(), 2u);
}

class LargeClusterTest : public CoreFixture {
 protected:
  static constexpr int kManyNodes = 60, kManyRacks = 6;

  void ExpectExactSummaries() {
    const NodeTable& nodes = core->blocks.nodes();
    size_t unconfirmed = 0, doubtful = 0;
    std::set<std::string> racks;
    for (size_t i = 0; i < nodes.size(); ++i) {
      const Node& node = nodes[static_cast<NodeIndex>(i)];
      const bool owes = node.awaited || (node.live && node.unreported.any());
      unconfirmed += owes ? 1 : 0;
      doubtful += owes || node.overcounted ? 1 : 0;
      if (node.live && node.duty == Duty::kInService) racks.insert(node.info.rack);
    }
    EXPECT_EQ(nodes.unconfirmed(), unconfirmed);
    EXPECT_EQ(nodes.doubtful(), doubtful);
    EXPECT_EQ(nodes.racks_in_service(), racks.size());
  }

  static size_t RacksOfBlock(const LocatedBlock& block) {
    std::set<std::string> racks;
    for (const DataNodeInfo& node : block.locations) racks.insert(node.rack);
    return racks.size();
  }
};

TEST_F(LargeClusterTest, SummariesStayExactThroughReportsDeathsAndARestart) {
  AddNodes(kManyNodes, kManyRacks);
  WriteFile("/file", {100, 100});
  EXPECT_EQ(core->blocks.nodes().doubtful(), 0u);
  JoinNode(NodeInfo(100, "/another"));
  EXPECT_EQ(core->blocks.nodes().doubtful(), 1u) << "it owes its report";
  ReportAll(100, {});
  EXPECT_EQ(core->blocks.nodes().doubtful(), 0u);
  for (int second = 0; second < 12; ++second) {
    Advance(std::chrono::seconds(1));
    ExpectExactSummaries();
  }
  EXPECT_FALSE(core->blocks.nodes().IsLive(DataNodeId(100)));
  Restart(true);
  EXPECT_EQ(core->blocks.nodes().unconfirmed(), size_t{kManyNodes});
  ExpectExactSummaries();
  JoinNode(NodeInfo(1, "/rack1"));
  ExpectExactSummaries();
}

TEST_F(LargeClusterTest, AWriterGetsItsOwnHostAndNoExcludedNode) {
  AddNodes(kManyNodes, kManyRacks);
  std::vector<DataNodeId> excluded;
  for (uint64_t id = 2; id <= 30; ++id) excluded.emplace_back(id);
  for (int block = 0; block < 100; ++block) {
    const auto targets = core->blocks.targets.Choose("10.0.0.1", 3, 100, excluded);
    ASSERT_TRUE(targets.ok()) << targets.status();
    ASSERT_EQ(targets->size(), 3u);
    EXPECT_EQ((*targets)[0], DataNodeId(1));
    EXPECT_GT((*targets)[1].value(), 30u);
    EXPECT_GT((*targets)[2].value(), 30u);
  }
}

TEST_F(LargeClusterTest, ANodeThatJoinsAfterTheFirstWriteGetsReplicas) {
  AddNodes(kManyNodes, kManyRacks);
  WriteFile("/file", {100});
  JoinNode(NodeInfo(100, "/rack1"));
  int64_t replicas = 0;
  for (int block = 0; block < 500; ++block) {
    const auto targets = core->blocks.targets.Choose("", 3, 100, {});
    ASSERT_TRUE(targets.ok()) << targets.status();
    replicas += std::ranges::count(*targets, DataNodeId(100));
  }
  EXPECT_GT(replicas, 0);
}

TEST_F(LargeClusterTest, TheBlocksOfALostRackGetThreeReplicasOnTwoRacksAgain) {
  AddNodes(kManyNodes, kManyRacks);
  WriteFile("/file", std::vector<uint64_t>(50, 100));
  std::erase_if(beating, [](uint64_t id) { return id % kManyRacks == 1; });
  Advance(std::chrono::seconds(12));
  ASSERT_GT(core->blocks.blocks().counts().under, 0u);
  for (int round = 0; round < 5; ++round) {
    for (const uint64_t id : beating) {
      for (const NodeCommand& order : Beat(id)) {
        for (const DataNodeInfo& target : order.targets) Received(target.id.value(), order.block);
      }
    }
    Advance(std::chrono::seconds(1));
  }
  for (const LocatedBlock& block : BlocksOf("/file")) {
    EXPECT_EQ(block.locations.size(), 3u);
    EXPECT_GE(RacksOfBlock(block), 2u);
  }
}

}  // namespace
}  // namespace tusk::dfs::namenode
