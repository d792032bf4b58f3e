// Two cores share a log, and the DataNodes report to both. The fixture's `core` is the one that the test talks to.
#include <algorithm>

#include "dfs/protocol/convert.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

class HotStandby : public CoreFixture {
 protected:
  static constexpr uint64_t kNodes = 4;
  struct Heard {
    uint64_t epoch = 0;
    size_t members = 0;
    std::vector<uint64_t> deleting{};  // one node for each replica
    size_t copies = 0;
  };

  HotStandby() {
    replicated_log->peers = {"10.0.1.2:8020"};
    for (uint64_t node = 1; node <= kNodes; ++node) EXPECT_TRUE(Join(node).ok());
    StartStandby();
  }
  ~HotStandby() override {
    other_->Stop();
    Poll();
  }

  void StartStandby() {
    other_.reset();
    other_replication_ = std::make_unique<LocalReplication>(context, *log);
    other_replication_->peers = replicated_log->peers;
    other_ = std::make_unique<Core>(context, clock, options, OpenState(), *other_replication_);
    ASSERT_TRUE(other_replication_->StartAsStandby(*other_).ok());
    Switch();
    for (uint64_t node = 1; node <= kNodes; ++node) EXPECT_TRUE(Join(node).ok());
    Switch();
  }
  void Switch() {
    std::swap(core, other_);
    std::swap(replicated_log, other_replication_);
  }
  // Afterwards `core` is the new leader.
  void FailOver() {
    const uint64_t term = core->options.epoch + 1;
    core->StepDown();
    Switch();
    ASSERT_TRUE(replicated_log->Elect(term).ok());
  }

  Status Join(uint64_t node, uint64_t cluster = 42, bool reports_to_all = true, uint64_t highest_generation = 0) {
    const Status joined = Call<kRegister>([&](auto request) {
      ToWire(NodeInfo(node, "/rack1"), request.initNode());
      request.setInstance(1);
      request.setClusterId(cluster);
      request.setReportsToAll(reports_to_all);
      request.initHighest().setGeneration(highest_generation);
    });
    if (!joined.ok()) return joined;
    ReportAll(node, {});
    Heard ignored;
    Hear(node, true, &ignored);
    return joined;
  }
  void Hear(uint64_t node, bool settled, Heard* heard) {
    capnp::MallocMessageBuilder message;
    const auto fill = [&](auto request) {
      request.setNode(node);
      request.setInstance(1);
      request.setCapacity(100 << 20);
      request.setRemaining(100 << 20);
      request.setSettledEpoch(core->options.epoch - (settled ? 0 : 1));
      request.setLeaderStarted(leader_started_);
    };
    ASSERT_TRUE(Call<kHeartbeat>(fill, &message).ok());
    const auto reply = message.getRoot<wire::HeartbeatReply>().asReader();
    heard->epoch = reply.getEpoch();
    heard->members = reply.getNamenodes().size();
    for (const auto command : reply.getCommands()) {
      if (command.isInvalidate()) heard->deleting.insert(heard->deleting.end(), command.getInvalidate().size(), node);
      heard->copies += command.isTransfer() ? 1 : 0;
    }
  }
  // Returns the orders of these seconds, in which every node but `unsettled` says that it has settled.
  Heard Pass(int seconds, uint64_t unsettled = 0) {
    Heard heard;
    for (int second = 0; second < seconds; ++second) {
      Advance(std::chrono::seconds(1));
      for (uint64_t node = 1; node <= kNodes; ++node) Hear(node, node != unsettled, &heard);
    }
    return heard;
  }
  // Returns the only block of a new file, whose replicas both cores know.
  Block WriteToBoth(const std::string& path, uint16_t replicas) {
    const Block block = WriteFile(path, {100}, replicas)[0];
    const std::vector<uint64_t> holders = Holders(path);
    Switch();
    for (const uint64_t node : holders) Received(node, block);
    Switch();
    return block;
  }
  void Lower(const std::string& path, uint16_t replicas) {
    ASSERT_TRUE(Call<kSetReplication>([&](auto request) {
                  FillCaller(request.initCaller(), client);
                  request.setPath(path);
                  request.setReplication(replicas);
                }).ok());
  }
  const BlockCounts& counts() { return core->blocks.blocks().counts(); }

  std::unique_ptr<LocalReplication> other_replication_;
  std::unique_ptr<Core> other_;
  bool leader_started_ = false;
};

TEST_F(HotStandby, CatchesUpBeforeItJudgesAReplicaOfABlockThatItHasNotApplied) {
  const Block first = WriteToBoth("/events", 3);
  const Block second = WriteFile("/report", {100}, 1)[0];
  const uint64_t holder = Holders("/report")[0];
  const std::vector<uint64_t> holders = Holders("/events");
  Switch();
  ASSERT_EQ(core->blocks.blocks().Find(second.id), nullptr);
  std::vector<Block> replicas{second};
  if (std::ranges::find(holders, holder) != holders.end()) replicas.push_back(first);
  ReportAll(holder, replicas);
  EXPECT_FALSE(core->safe_mode.on()) << core->safe_mode.reason();
  EXPECT_EQ(core->blocks.orders.Deletions() + core->blocks.orders.Retained(), 0u);
  EXPECT_EQ(Holders("/events").size(), 3u);
  EXPECT_EQ(Holders("/report"), std::vector<uint64_t>{holder});
}

TEST_F(HotStandby, DoesNotTakeANewerGenerationForTheSignOfAnOlderDirectory) {
  const Block block = WriteFile("/f", {100})[0];
  Switch();
  EXPECT_TRUE(Join(5, 42, true, block.generation.value()).ok());
  EXPECT_FALSE(core->safe_mode.on()) << core->safe_mode.reason();
  EXPECT_TRUE(Join(6, 42, true, block.generation.value() + 100).ok());
  EXPECT_TRUE(core->safe_mode.awaits_confirmation()) << "nobody has issued this one";
}

TEST_F(HotStandby, OrdersNothingAndNamesNoEpoch) {
  const Block lacking = WriteToBoth("/lacking", 3);
  const uint64_t holder = Holders("/lacking")[0];
  WriteToBoth("/deleted", 3);
  ASSERT_TRUE(DeletePath("/deleted").ok());
  Switch();
  ASSERT_TRUE(replicated_log->Follow().ok());
  Event(holder, BlockEventKind::kDeleted, lacking);
  const Heard heard = Pass(15);
  EXPECT_EQ(heard.epoch, 0u);
  EXPECT_EQ(heard.members, 2u);
  EXPECT_EQ(heard.copies + heard.deleting.size(), 0u);
  Switch();
  FailOver();
  const Heard later = Pass(5);
  EXPECT_EQ(later.epoch, 2u);
  EXPECT_EQ(later.copies, 1u);
  EXPECT_EQ(later.deleting.size(), 3u);
}

TEST_F(HotStandby, TakesOverWithoutSafeModeCopiesOrDeletions) {
  for (int i = 0; i < 10; ++i) WriteToBoth("/f" + std::to_string(i), 3);
  FailOver();
  EXPECT_TRUE(Mkdir("/at-once").ok());
  EXPECT_EQ(Holders("/f9").size(), 3u);
  const Heard heard = Pass(15);
  EXPECT_EQ(heard.copies + heard.deleting.size(), 0u);
  EXPECT_EQ(counts().corrupt_replicas + counts().under + counts().missing, 0u);
}

TEST_F(HotStandby, DoesNotDeleteTheReplicaThatItsPredecessorHasKept) {
  const Block block = WriteToBoth("/f", 2);
  Lower("/f", 1);
  const Heard before = Pass(1);
  ASSERT_EQ(before.deleting.size(), 1u);
  const uint64_t slow = before.deleting[0];
  FailOver();
  ASSERT_EQ(Holders("/f").size(), 2u);
  EXPECT_TRUE(Pass(20, slow).deleting.empty()) << "the node may still be carrying out the former leader's order";
  Event(slow, BlockEventKind::kDeleted, block);
  EXPECT_TRUE(Pass(5).deleting.empty());
  EXPECT_EQ(Holders("/f").size(), 1u);
}

TEST_F(HotStandby, OrdersADeletionOnlyAfterTheNodeHasSettled) {
  WriteToBoth("/f", 1);
  const uint64_t holder = Holders("/f")[0];
  ASSERT_TRUE(DeletePath("/f").ok());
  FailOver();
  EXPECT_TRUE(Pass(15, holder).deleting.empty());
  EXPECT_EQ(Pass(1).deleting, std::vector<uint64_t>{holder});
}

TEST_F(HotStandby, AFormerLeaderCountsTheSurplusThatItWantedDeletedAgain) {
  WriteToBoth("/f", 3);
  Lower("/f", 1);
  Advance(std::chrono::seconds(1));
  ASSERT_EQ(Holders("/f").size(), 1u);
  core->StepDown();
  EXPECT_EQ(Holders("/f").size(), 3u);
  EXPECT_EQ(core->blocks.orders.Deletions(), 0u);
}

TEST_F(HotStandby, FollowsTheLeaderOutOfSafeModeAlthoughBlocksAreMissing) {
  WriteFile("/lost", {100});
  StartStandby();
  Switch();
  Pass(5);
  EXPECT_TRUE(core->safe_mode.on());
  leader_started_ = true;
  Pass(2);
  EXPECT_FALSE(core->safe_mode.on());
}

TEST_F(HotStandby, AdmitsNeitherANewNodeNorOneThatKnowsASingleNameNode) {
  Switch();
  EXPECT_EQ(Join(5, 0).code(), Code::kNotLeader);
  EXPECT_EQ(Join(6, 42, false).code(), Code::kFailedPrecondition);
  EXPECT_EQ(core->blocks.nodes().size(), kNodes);
}

}  // namespace
}  // namespace tusk::dfs::namenode
