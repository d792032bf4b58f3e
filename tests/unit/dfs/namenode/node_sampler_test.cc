#include "dfs/namenode/blocks/node_sampler.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace tusk::dfs::namenode {
namespace {

class NodeSamplerTest : public ::testing::Test {
 protected:
  static constexpr uint64_t kSampledBlockBytes = 1000;

  struct SampledNode {
    std::string host;
    std::string rack;
    StorageRoom room{1'000'000};
    bool usable = true;
    bool slow = false;
  };

  void AddRacks(size_t racks, size_t nodes_each) {
    for (size_t rack = 0; rack < racks; ++rack) {
      const std::string name = "/rack" + std::to_string(nodes.size());
      for (size_t i = 0; i < nodes_each; ++i) {
        sampler.Add(static_cast<NodeIndex>(nodes.size()), name);
        nodes.push_back({.host = "host" + std::to_string(nodes.size()), .rack = name});
      }
    }
    request.policy = FindStoragePolicy(kHotPolicy);
    request.replication = request.where.count = 3;
    request.where.block_bytes = kSampledBlockBytes;
  }

  std::optional<std::vector<TypedTarget>> Choose(std::optional<NodeIndex> writer = std::nullopt) {
    NodeSampler::Cluster cluster;
    cluster.has_several_racks = nodes.front().rack != nodes.back().rack;
    cluster.describe = [this](NodeIndex index) -> std::optional<TargetCandidate> {
      ++looks;
      const SampledNode& node = nodes[index];
      if (!node.usable) return std::nullopt;
      return TargetCandidate{{index, node.host, node.rack, 0, 0, node.slow}, node.room};
    };
    if (writer) {
      cluster.on_writer_host = std::span(&*writer, 1);
      request.where.writer_host = nodes[*writer].host;
    }
    return sampler.Choose(request, cluster, random);
  }

  std::vector<SampledNode> nodes;
  NodeSampler sampler;
  TypedRequest request;
  Random random{11};
  size_t looks = 0;
};

TEST_F(NodeSamplerTest, LeavesASmallClusterToTheCaller) {
  AddRacks(2, NodeSampler::kSmallCluster / 2);
  EXPECT_FALSE(Choose().has_value());
  EXPECT_EQ(looks, 0u);
}

TEST_F(NodeSamplerTest, KeepsTheRulesOfRacksAndLooksAtFewNodes) {
  AddRacks(25, 40);
  for (NodeIndex writer = 0; writer < 1000; ++writer) {
    const auto targets = Choose(writer);
    ASSERT_TRUE(targets.has_value());
    ASSERT_EQ(targets->size(), 3u);
    const NodeIndex second = (*targets)[1].node, third = (*targets)[2].node;
    EXPECT_EQ((*targets)[0].node, writer);
    EXPECT_NE(nodes[second].rack, nodes[writer].rack);
    EXPECT_EQ(nodes[third].rack, nodes[second].rack);
    EXPECT_NE(third, second);
  }
  EXPECT_LT(looks, 1000u * 12);
}

TEST_F(NodeSamplerTest, FindsTheSecondOfTwoRacks) {
  AddRacks(2, 500);
  for (NodeIndex writer = 0; writer < 1000; ++writer) {
    const auto targets = Choose(writer);
    ASSERT_TRUE(targets.has_value());
    EXPECT_NE(nodes[(*targets)[1].node].rack, nodes[writer].rack);
  }
  EXPECT_LT(looks, 1000u * 14);
}

TEST_F(NodeSamplerTest, CopiesAThirdReplicaToTheRackOfTheSecond) {
  AddRacks(25, 40);
  request.where.taken_racks = {nodes[0].rack, nodes[999].rack};
  request.there = {StorageType::kDisk, StorageType::kDisk};
  request.where.count = 1;
  const auto targets = Choose();
  ASSERT_TRUE(targets.has_value());
  ASSERT_EQ(targets->size(), 1u);
  EXPECT_EQ(nodes[targets->front().node].rack, nodes[999].rack);
}

TEST_F(NodeSamplerTest, GivesTheNodesOfASmallRackNoMoreThanOthers) {
  AddRacks(10, 40);
  AddRacks(1, 4);
  std::vector<size_t> replicas(nodes.size());
  for (size_t block = 0; block < 100 * nodes.size() / 3; ++block) {
    const auto targets = Choose();
    ASSERT_TRUE(targets.has_value());
    for (const TypedTarget& target : *targets) ++replicas[target.node];
  }
  // The mean is 100, and the standard deviation about 10.
  EXPECT_GT(std::ranges::min(replicas), 50u);
  EXPECT_LT(std::ranges::max(replicas), 160u);
}

TEST_F(NodeSamplerTest, PassesOverNodesThatAreUnusableFullOrSlow) {
  AddRacks(25, 40);
  for (size_t i = 0; i < nodes.size(); ++i) {
    nodes[i].usable = i % 4 != 1;
    nodes[i].slow = i % 4 == 2;
    if (i % 4 == 3) nodes[i].room = {kSampledBlockBytes - 1};
  }
  for (NodeIndex writer = 0; writer < 200; ++writer) {
    const auto targets = Choose(writer);
    ASSERT_TRUE(targets.has_value());
    for (const TypedTarget& target : *targets) EXPECT_EQ(target.node % 4, 0);
  }
}

TEST_F(NodeSamplerTest, GivesUpRatherThanLoseAReplica) {
  AddRacks(25, 40);
  for (size_t i = 2; i < nodes.size(); ++i) nodes[i].slow = true;
  EXPECT_FALSE(Choose().has_value());
}

TEST_F(NodeSamplerTest, GivesUpRatherThanLoseTheSecondRack) {
  AddRacks(1, 100);
  AddRacks(1, 1);
  nodes.back().slow = true;
  EXPECT_FALSE(Choose().has_value());
}

TEST_F(NodeSamplerTest, NeverFallsBackToDisksWhileANodeHasTheWantedSsd) {
  AddRacks(25, 40);
  request.policy = FindStoragePolicy("ONE_SSD");
  nodes[123].room[static_cast<size_t>(StorageType::kSsd)] = 1'000'000;
  for (int block = 0; block < 100; ++block) {
    if (const auto targets = Choose()) {
      EXPECT_EQ(std::ranges::count(*targets, TypedTarget{123, StorageType::kSsd}), 1);
    }
  }
}

}  // namespace
}  // namespace tusk::dfs::namenode
