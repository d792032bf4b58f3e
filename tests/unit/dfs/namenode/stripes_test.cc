// The life of stripes in the NameNode, with DataNodes that do at once what they are told.
#include <gmock/gmock.h>

#include <set>

#include "dfs/protocol/convert.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace)
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class StripesTest : public CoreFixture {
 protected:
  StripesTest() {
    options.erasure = {.min_age = 0s, .reclaim_after = 1h, .scan_interval = 1s, .packed_bytes = 100};
    options.blocks.repair_delay = 60s;
    options.blocks.balance = false;
    Restart();
    AddNodes(7, 1);
    EXPECT_TRUE(Mkdir("/cold").ok());
    for (const std::string name : {"a", "b", "c"}) blocks.push_back(Write("/cold/" + name, 1000 + blocks.size()));
  }

  Block Write(const std::string& path, uint64_t length) {
    const Block block = WriteFile(path, {length}).at(0);
    for (const uint64_t node : Holders(path)) disks[node].insert(block);
    return block;
  }

  Status SetPolicy(const std::string& path, const std::string& policy) {
    return Call<kSetErasurePolicy>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setPolicy(policy);
    });
  }

  Status Order(uint64_t node, wire::NodeAdminRequest::Action action) {
    return Call<kNodeAdmin>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setNode(std::to_string(node));
      request.setAction(action);
    });
  }

  Status SetReplication(const std::string& path, uint16_t replication) {
    return Call<kSetReplication>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setReplication(replication);
    });
  }

  Status Truncate(const std::string& path, uint64_t length) {
    return Call<kTruncate>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setLength(length);
    });
  }

  Status Commit(uint64_t node, const StripeLayout& stripe) {
    return Call<kCommitStripe>([&](auto request) {
      request.setNode(node);
      request.setStripe(stripe.id().value());
      request.initCrc32c(5);
      request.initChunkBytes(5);
    });
  }

  void Store(uint64_t node, Block block) {
    block.storage = {};
    disks[node].insert(block);
    Received(node, block);
  }

  void Obey(uint64_t node, const NodeCommand& order) {
    if (order.kind == NodeCommand::Kind::kTransfer) {
      for (const DataNodeInfo& target : order.targets) Store(target.id.value(), order.block);
    } else if (order.kind == NodeCommand::Kind::kInvalidate) {
      for (const Block& block : order.blocks) {
        std::erase_if(disks[node], [&](const Block& held) { return held.id == block.id; });
        Event(node, BlockEventKind::kDeleted, block);
      }
    } else if (order.kind == NodeCommand::Kind::kCoding && order.task == CodingTask::ENCODE) {
      encoder = node;
      for (const auto& parity : std::span(order.stripe.members).subspan(3)) Store(parity.nodes.at(0).id.value(), parity.block);
    } else if (order.kind == NodeCommand::Kind::kCoding && order.task == CodingTask::VERIFY) {
      verifier = node;
      verified = order.stripe;
      if (commits) Commit(node, order.stripe).ok();
    } else if (order.kind == NodeCommand::Kind::kCoding) {
      rebuilt.push_back(order.stripe.members[order.member].block.id);
      Store(node, order.stripe.members[order.member].block);
    }
  }

  void Run(std::chrono::seconds time) {
    for (int steps = 0; steps < 2 * time.count(); ++steps) {
      Advance(500ms);
      asio::co_spawn(context, core->erasure.Step(*core), asio::detached);
      Poll();
      for (const uint64_t node : beating) {
        for (const NodeCommand& order : Beat(node)) Obey(node, order);
      }
    }
  }

  void Encode() {
    ASSERT_TRUE(SetPolicy("/cold", "RS-3-2").ok());
    Run(5s);
  }

  void RestartWithNodes(bool keep_state) {
    Restart(keep_state);
    for (const uint64_t node : beating) {
      JoinNode(NodeInfo(node, "/rack1"));
      ReportAll(node, {disks[node].begin(), disks[node].end()});
    }
  }

  size_t Replicas() {
    size_t count = 0;
    for (const uint64_t node : beating) count += disks[node].size();
    return count;
  }
  ErasureReport Report() { return core->erasure.Report(*core); }
  uint64_t RackDependent() { return core->blocks.blocks().counts().rack_dependent_stripes; }
  void Stop(uint64_t node) { std::erase(beating, node); }

  std::vector<Block> blocks;
  std::map<uint64_t, std::set<Block>> disks;
  bool commits = true;
  uint64_t encoder = 0;
  uint64_t verifier = 0;
  StripeLayout verified;
  std::vector<BlockId> rebuilt;
};

TEST_F(StripesTest, NoReplicaGoesBeforeAnotherNodeHasVerifiedTheParity) {
  commits = false;
  Encode();
  EXPECT_EQ(Replicas(), 9U + 2);
  EXPECT_NE(verifier, encoder);
  EXPECT_EQ(Commit(encoder, verified).code(), Code::kAborted);
  ASSERT_TRUE(Commit(verifier, verified).ok());
  Run(2s);
  EXPECT_EQ(Replicas(), 5U);
  EXPECT_EQ(Report(),
            (ErasureReport{
                .policies = 1, .stripes = 1, .data_bytes = 3003, .parity_bytes = 2004, .replicated_bytes = 9009, .margin = 2}));
  EXPECT_EQ(core->blocks.blocks().counts().blocks, 3U);
  EXPECT_EQ(core->blocks.under_replicated(), 0U);
}

TEST_F(StripesTest, APolicyAloneKeepsTheStoredFormat) {
  core->options.erasure.min_age = 1h;
  Encode();
  EXPECT_EQ(Replicas(), 9U);
  EXPECT_EQ(core->state->meta().format, 2U);
  core->options.erasure.min_age = 1s;
  Run(5s);
  EXPECT_EQ(core->state->meta().format, 3U);
}

TEST_F(StripesTest, ABlockThatChangesDuringEncodingFailsTheCommitAndTheParityGoes) {
  commits = false;
  Encode();
  ASSERT_TRUE(DeletePath("/cold/b").ok());
  EXPECT_EQ(Commit(verifier, verified).code(), Code::kAborted);
  Run(70s);
  EXPECT_EQ(Replicas(), 6U);
  EXPECT_EQ(Report().encoding, 0U);
}

TEST_F(StripesTest, ANewLeaderDropsUncommittedParityOnlyWhenTheBlocksHaveTheirReplicas) {
  commits = false;
  Encode();
  // Another copy of the directory has committed the stripe, and has deleted replicas.
  const uint64_t last_holder = Holders("/cold/a").at(0);
  for (auto& [node, disk] : disks) disk.erase(blocks[0]);
  RestartWithNodes(false);
  core->safe_mode.Leave();
  Run(20s);
  EXPECT_EQ(Report().encoding, 1U);
  core->options.erasure.min_age = 1h;
  Store(last_holder, blocks[0]);
  Run(5s);
  EXPECT_EQ(Report().encoding, 0U);
  EXPECT_EQ(Replicas(), 9U);
}

TEST_F(StripesTest, ReadersGetTheReplicaAndThenAsManyDecodersAsNodesMayFail) {
  Encode();
  const LocatedBlock healthy = BlocksOf("/cold/a").at(0);
  EXPECT_THAT(healthy.locations, SizeIs(1));
  EXPECT_THAT(healthy.decoders, SizeIs(2));
  EXPECT_NE(DecodeToken(healthy.token)->modes & kDecodeAccess, 0);
  Stop(healthy.locations[0].id.value());
  Run(15s);
  const LocatedBlock degraded = BlocksOf("/cold/a").at(0);
  EXPECT_THAT(degraded.locations, IsEmpty());
  EXPECT_THAT(degraded.decoders, SizeIs(3));
  EXPECT_EQ(degraded.stripe.margin, 1);
  EXPECT_EQ(core->blocks.missing(), 0U);
  EXPECT_THAT(rebuilt, IsEmpty());
  Run(50s);
  EXPECT_EQ(rebuilt, std::vector{blocks[0].id});
  EXPECT_EQ(Report().degraded, 0U);
}

TEST_F(StripesTest, AReportOfDamageCondemnsThatMemberAlone) {
  Encode();
  const uint64_t node = Holders("/cold/b").at(0);
  Event(node, BlockEventKind::kCorrupt, blocks[1]);
  EXPECT_EQ(core->blocks.blocks().CorruptReplicas(), 1U);
  EXPECT_FALSE(BlocksOf("/cold/b").at(0).corrupt);
  Run(3s);
  EXPECT_EQ(rebuilt, std::vector{blocks[1].id});
  EXPECT_EQ(core->blocks.blocks().CorruptReplicas(), 0U);
  EXPECT_EQ(Replicas(), 5U);
}

TEST_F(StripesTest, ABlockIsDecodedFromDamagedMembersIfNothingElseIsLeft) {
  Encode();
  const uint64_t damaged = Holders("/cold/b").at(0);
  Event(Holders("/cold/a").at(0), BlockEventKind::kDeleted, blocks[0]);
  Event(Holders("/cold/c").at(0), BlockEventKind::kDeleted, blocks[2]);
  Event(damaged, BlockEventKind::kCorrupt, blocks[1]);
  const LocatedBlock located = BlocksOf("/cold/a").at(0);
  EXPECT_TRUE(located.corrupt);
  EXPECT_EQ(located.decoders.size(), 2U);
}

TEST_F(StripesTest, AnOutdatedReplicaDoesNotKeepTheLastFreeNodeFromRebuilding) {
  Encode();
  std::vector<uint64_t> free;
  std::ranges::copy_if(beating, std::back_inserter(free), [this](uint64_t node) { return disks[node].empty(); });
  Stop(free.at(1));
  Stop(Holders("/cold/a").at(0));
  Advance(20s);
  Block outdated = blocks[0];
  outdated.generation = Generation(outdated.generation.value() - 1);
  Store(free.at(0), outdated);
  Run(90s);
  EXPECT_EQ(Holders("/cold/a"), std::vector{free.at(0)});
}

TEST_F(StripesTest, TheWholeBacklogIsCountedWhileTheEncoderIsBehind) {
  commits = false;
  for (int i = 0; i < 2000; ++i) Write("/cold/f" + std::to_string(i), 1000);
  ASSERT_TRUE(SetPolicy("/cold", "RS-3-2").ok());
  EXPECT_TRUE(Report().is_counting);
  Run(5s);
  EXPECT_FALSE(Report().is_counting);
  EXPECT_EQ(Report().waiting_bytes, 2000U * 1000 + 3003);
}

TEST_F(StripesTest, TheSurvivorsOfALostStripeGetReplicasAndOnlyTheLostBlocksAreMissing) {
  Encode();
  for (const size_t member : {0, 3, 4})
    Stop(core->blocks.nodes()[core->blocks.blocks().Find(verified.members[member].block.id)->replicas.at(0)].info.id.value());
  Run(90s);
  EXPECT_EQ(core->blocks.missing(), 1U);
  EXPECT_EQ(Report().lost, 1U);
  EXPECT_EQ(Replicas(), 6U);
}

TEST_F(StripesTest, TruncatingAMemberLeavesItsReplicaAsItIs) {
  Encode();
  const auto before = disks;
  ASSERT_TRUE(Truncate("/cold/a", 10).ok());
  Run(3s);
  EXPECT_EQ(disks, before);
  EXPECT_EQ(BlocksOf("/cold/a").at(0).block.length, 10U);
  EXPECT_FALSE(StatPath("/cold/a")->under_construction);
}

TEST_F(StripesTest, ADeletedMemberStaysUntilTheOthersHaveReplicas) {
  Encode();
  ASSERT_TRUE(DeletePath("/cold/a").ok());
  Run(5s);
  EXPECT_EQ(Replicas(), 5U);
  EXPECT_EQ(Report().deleted_bytes, 1000U);
  core->options.erasure.reclaim_after = 5s;
  Run(5s);
  EXPECT_EQ(Replicas(), 6U);
  EXPECT_EQ(Report(), (ErasureReport{.policies = 1, .waiting_bytes = 2003}));
}

TEST_F(StripesTest, AFileWithOneReplicaKeepsItsParityWhenItsNeighborsAreDeleted) {
  Encode();
  ASSERT_TRUE(SetReplication("/cold/c", 1).ok());
  core->options.erasure.reclaim_after = 1s;
  ASSERT_TRUE(DeletePath("/cold/a").ok());
  ASSERT_TRUE(DeletePath("/cold/b").ok());
  Run(10s);
  EXPECT_EQ(Replicas(), 5U);
  EXPECT_EQ(Report().margin, 2);
  ASSERT_TRUE(SetReplication("/cold/c", 3).ok());
  Run(10s);
  EXPECT_EQ(Replicas(), 3U);
}

TEST_F(StripesTest, AFileWithOneReplicaKeepsItsParityWhileANeighborGetsItsReplicasBack) {
  Encode();
  ASSERT_TRUE(SetReplication("/cold/b", 1).ok());
  ASSERT_TRUE(SetReplication("/cold/c", 1).ok());
  ASSERT_TRUE(RenamePath("/cold/a", "/a").ok());
  Run(10s);
  EXPECT_THAT(Holders("/a"), SizeIs(3));
  EXPECT_EQ(BlocksOf("/cold/c").at(0).stripe.margin, 2);
  ASSERT_TRUE(SetPolicy("/cold", "").ok());
  Run(10s);
  EXPECT_EQ(Report(), ErasureReport());
  EXPECT_EQ(Replicas(), 3U + 1 + 1);
}

TEST_F(StripesTest, EncodingAndReclaimingGoOnAfterAClockWasAhead) {
  Encode();
  const auto propose_ahead = [this]() -> Task<Status> {
    const Result<Answer> answer = co_await ProposeOwn(*core, [this](edit::Edit::Builder edit) {
      edit.setTimeMs(clock.WallMillis() + int64_t{30} * 86'400'000);
      edit.initDissolveStripes(0);
    });
    co_return answer.status();
  };
  CallRun run;
  Spawn(propose_ahead(), &run);
  Poll();
  ASSERT_TRUE(run.done && run.status.ok());
  core->options.erasure.min_age = 2s;
  core->options.erasure.reclaim_after = 2s;
  ASSERT_TRUE(DeletePath("/cold/a").ok());
  Write("/cold/d", 1000);
  Run(20s);
  EXPECT_EQ(Report().deleted_bytes, 0U);
  EXPECT_NE(BlocksOf("/cold/d").at(0).stripe.id, 0U);
}

TEST_F(StripesTest, AStripeThatDependsOnARackIsCountedUntilItHasReplicasInAnother) {
  Encode();
  EXPECT_EQ(RackDependent(), 0U);
  JoinNode(NodeInfo(8, "/another"));
  ReportAll(8, {});
  Tick();
  EXPECT_EQ(RackDependent(), 1U);
  beating.push_back(8);
  Run(10s);
  EXPECT_EQ(RackDependent(), 0U);
  EXPECT_THAT(disks[8], SizeIs(3));
  EXPECT_EQ(core->blocks.blocks().counts().over, 0U);
  EXPECT_EQ(Report().margin, 2);
}

TEST_F(StripesTest, DeletingAllItsFilesFreesAStripeWithoutACopy) {
  Encode();
  ASSERT_TRUE(DeletePath("/cold").ok());
  EXPECT_EQ(Report(), ErasureReport());
  Run(1s);
  EXPECT_EQ(Replicas(), 0U);
}

TEST_F(StripesTest, TheTrashKeepsItsStripesAndAnotherDirectoryDoesNot) {
  Encode();
  ASSERT_TRUE(Mkdir("/user/ann/.Trash").ok());
  ASSERT_TRUE(RenamePath("/cold/a", "/user/ann/.Trash/a").ok());
  Run(5s);
  EXPECT_EQ(Replicas(), 5U);
  ASSERT_TRUE(RenamePath("/user/ann/.Trash/a", "/user/ann/a").ok());
  Run(5s);
  EXPECT_EQ(Replicas(), 9U);
}

TEST_F(StripesTest, ADirectoryCanOptOutAndRemovingThePolicyBringsReplicasBack) {
  Write("/cold/hot/d", 1001);
  ASSERT_TRUE(SetPolicy("/cold/hot", "REPLICATION").ok());
  Encode();
  EXPECT_THAT(Holders("/cold/hot/d"), SizeIs(3));
  EXPECT_EQ(Replicas(), 5U + 3);
  EXPECT_EQ(SetPolicy("/cold/a", "RS-3-2").code(), Code::kNotADirectory);
  EXPECT_THAT(SetPolicy("/cold/a", "").message(), HasSubstr("inherits RS-3-2 from /cold"));
  ASSERT_TRUE(SetPolicy("/cold", "").ok());
  Run(5s);
  EXPECT_EQ(Replicas(), 12U);
}

TEST_F(StripesTest, ARestartWithTwoNodesDownLeavesSafeModeWithOrWithoutItsState) {
  Encode();
  const uint32_t digest = core->state->Digest();
  Stop(Holders("/cold/a").at(0));
  Stop(Holders("/cold/b").at(0));
  for (const bool keep_state : {true, false}) {
    RestartWithNodes(keep_state);
    Advance(keep_state ? 11s : 1s);
    EXPECT_FALSE(core->safe_mode.on());
    EXPECT_EQ(Report().margin, 0);
    EXPECT_EQ(core->state->Digest(), digest);
  }
}

TEST_F(StripesTest, DecommissioningMovesMembersAndSaysWhenNoNodeCanTakeThem) {
  Encode();
  const auto node_of = [this](const char* path) { return Holders(path).at(0); };
  const std::vector<uint64_t> leaving{node_of("/cold/a"), node_of("/cold/b"), node_of("/cold/c")};
  const auto state = [this](uint64_t id) -> const Node& {
    return core->blocks.nodes()[*core->blocks.nodes().Find(DataNodeId(id))];
  };
  for (const uint64_t node : leaving) {
    ASSERT_TRUE(Order(node, wire::NodeAdminRequest::Action::DECOMMISSION).ok());
    Run(5s);
    EXPECT_EQ(state(node).admin_complete, node != leaving.back());
  }
  EXPECT_THAT(rebuilt, IsEmpty());
  EXPECT_THAT(BlockedBy(state(leaving.back()).blocking, "", 4), HasSubstr("RS-3-2 needs 5 nodes"));
  EXPECT_THAT(Report().obstacle, HasSubstr("the cluster has 4"));
}

TEST_F(StripesTest, DecommissioningDoesNotRelyOnAReplicaThatItsNodeHasNotConfirmed) {
  Encode();
  const uint64_t keeper = Holders("/cold/a").at(0);
  const uint64_t trimmed = *std::ranges::find_if(beating, [this](uint64_t node) { return disks[node].empty(); });
  // The NameNode still counts a replica that was deleted just before its restart.
  Received(trimmed, blocks[0]);
  Stop(trimmed);
  RestartWithNodes(true);
  ASSERT_TRUE(Order(keeper, wire::NodeAdminRequest::Action::DECOMMISSION).ok());
  Run(3s);
  EXPECT_FALSE(core->blocks.nodes().IsDecommissioned(*core->blocks.nodes().Find(DataNodeId(keeper))));
  Run(20s);
  EXPECT_TRUE(core->blocks.nodes().IsDecommissioned(*core->blocks.nodes().Find(DataNodeId(keeper))));
}

TEST_F(StripesTest, DecommissioningWaitsForTheLeavingNodeToReport) {
  Encode();
  const uint64_t node = *std::ranges::find_if(beating, [this](uint64_t each) { return disks[each].empty(); });
  Stop(node);
  RestartWithNodes(true);
  ASSERT_TRUE(Order(node, wire::NodeAdminRequest::Action::DECOMMISSION).ok());
  Run(3s);
  EXPECT_FALSE(core->blocks.nodes().IsDecommissioned(*core->blocks.nodes().Find(DataNodeId(node))));
}

TEST_F(StripesTest, DecommissioningDoesNotRelyOnANodeThatIsDownForMaintenance) {
  Encode();
  const uint64_t dead = Holders("/cold/a").at(0);
  Stop(dead);
  Run(90s);
  const uint64_t keeper = Holders("/cold/a").at(0);
  ASSERT_TRUE(Order(dead, wire::NodeAdminRequest::Action::MAINTENANCE).ok());
  ASSERT_TRUE(Order(keeper, wire::NodeAdminRequest::Action::DECOMMISSION).ok());
  Run(10s);
  EXPECT_FALSE(core->blocks.nodes().IsDecommissioned(*core->blocks.nodes().Find(DataNodeId(keeper))));
}

TEST_F(StripesTest, ANodeThatIsReinstalledDuringItsMaintenanceIsNotAwaited) {
  Encode();
  const uint64_t node = Holders("/cold/a").at(0);
  ASSERT_TRUE(Order(node, wire::NodeAdminRequest::Action::MAINTENANCE).ok());
  Stop(node);
  Run(15s);
  DataNodeInfo successor = NodeInfo(node, "/rack1");
  successor.id = DataNodeId(99);
  ASSERT_TRUE(core->blocks.Register(successor, 1).ok());
  ReportAll(99, {});
  beating.push_back(99);
  Run(3s);
  EXPECT_EQ(rebuilt, std::vector{blocks[0].id});
}

TEST_F(StripesTest, MaintenanceCopiesNothingWhileTheOtherNodesCanDecode) {
  Encode();
  const uint64_t node = Holders("/cold/a").at(0);
  ASSERT_TRUE(Order(node, wire::NodeAdminRequest::Action::MAINTENANCE).ok());
  Run(2s);
  EXPECT_TRUE(core->blocks.nodes()[*core->blocks.nodes().Find(DataNodeId(node))].admin_complete);
  Stop(node);
  Run(120s);
  EXPECT_EQ(Replicas(), 4U);
}

}  // namespace
}  // namespace tusk::dfs::namenode
