// A DataNode with a group of NameNodes. A fake NameNode with epoch 0 is a standby.
#include "tests/integration/datanode/datanode_fixture.h"

namespace tusk::dfs {
namespace {

class DataNodeFailover : public DataNodeFixture {
 protected:
  DataNodeFailover() {
    for (const uint64_t epoch : {5, 0, 0}) group_.push_back(std::make_unique<FakeNameNode>(0, 42, epoch));
  }
  ~DataNodeFailover() override { nodes_.clear(); }

  std::string AddressOf(size_t member) const { return "127.0.0.1:" + std::to_string(group_[member]->port()); }
  std::string AllAddresses() const { return AddressOf(0) + "," + AddressOf(1) + "," + AddressOf(2); }
  void StartWith(const std::string& addresses) {
    nodes_.clear();
    config::Config config = ConfigOf(0, 0);
    ASSERT_TRUE(config.Set("dfs.namenode_address", addresses).ok());
    auto started = DataNode::Start(config);
    ASSERT_TRUE(started.ok()) << started.status();
    nodes_.push_back(std::move(started).value());
  }
  void AwaitReady() {
    ASSERT_TRUE(Eventually([&] { return node(0).ready().ok(); })) << node(0).ready();
  }
  Block Write(uint64_t id) {
    DataClient client(info(0));
    EXPECT_EQ(client.BeginWrite(MakeBlock(id, 100), {}).code, Code::kOk);
    client.WriteRest(RandomBytes(id, 1000), 0, 10'000);
    return MakeBlock(id, 100, 1000);
  }
  bool Knows(size_t member, const Block& block) {
    return Eventually([&] { return group_[member]->Has(info(0).id, block); });
  }
  // Returns when the DataNode has handled the reply with the order.
  void OrderDeletion(size_t member, const Block& block) {
    FakeNameNode& namenode = *group_[member];
    auto given = std::make_shared<std::atomic<bool>>(false);
    namenode.Give(info(0).id, [block, given](wire::Command::Builder command) {
      ToWire(block, command.initInvalidate(1)[0]);
      *given = true;
    });
    ASSERT_TRUE(Eventually([&] { return given->load(); }));
    const int calls = namenode.calls();
    ASSERT_TRUE(Eventually([&] { return namenode.calls() > calls; }));
  }
  static std::string TokenOf(uint64_t block, uint64_t epoch) {
    return MintToken({.expires_ms = TestKey().expires_ms,
                      .block = BlockId(block),
                      .modes = kReadAccess | kWriteAccess | kCopyAccess,
                      .user = "test",
                      .epoch = epoch},
                     TestKey());
  }
  Code BeginWriteWith(uint64_t block, uint64_t epoch) {
    DataClient client(info(0));
    client.UseToken(TokenOf(block, epoch));
    return client.BeginWrite(MakeBlock(block, 100), {}).code;
  }

  std::vector<std::unique_ptr<FakeNameNode>> group_;
};

TEST_F(DataNodeFailover, ReportsToAllNameNodesAndObeysOnlyTheLeader) {
  StartWith(AllAddresses());
  AwaitReady();
  const Block kept = Write(7), deleted = Write(8);
  for (size_t member = 0; member < 3; ++member) EXPECT_TRUE(Knows(member, kept) && Knows(member, deleted)) << member;
  OrderDeletion(1, kept);
  OrderDeletion(0, deleted);
  for (const auto& member : group_) EXPECT_TRUE(Eventually([&] { return !member->Has(info(0).id, deleted); }));
  EXPECT_EQ(node(0).store().finalized_count(), 1u);
  EXPECT_EQ(node(0).store().identity().epoch(), 5u);
}

TEST_F(DataNodeFailover, AFrozenOrDeadNameNodeDelaysNoReportToTheOthers) {
  StartWith(AllAddresses());
  AwaitReady();
  ASSERT_TRUE(Knows(1, Write(6)));
  group_[1]->Freeze();
  group_[2].reset();
  for (uint64_t id = 7; id < 27; ++id) ASSERT_TRUE(Knows(0, Write(id)));
  EXPECT_FALSE(group_[1]->Has(info(0).id, MakeBlock(26, 100, 1000)));
  group_[1]->Thaw();
  for (uint64_t id = 7; id < 27; ++id) EXPECT_TRUE(Knows(1, MakeBlock(id, 100, 1000)));
}

TEST_F(DataNodeFailover, RefusesTheFormerLeaderAlsoAfterARestart) {
  StartWith(AllAddresses());
  AwaitReady();
  const Block block = Write(7);
  group_[1]->SetEpoch(6);
  ASSERT_TRUE(Eventually([&] { return group_[1]->settled_epoch() == 6; }));
  EXPECT_TRUE(group_[1]->Has(info(0).id, block)) << "it says that it has settled only after its reports";
  const DataNodeId id = info(0).id;
  group_[0]->Give(id, [block](wire::Command::Builder command) { ToWire(block, command.initInvalidate(1)[0]); });
  StartWith(AddressOf(0));
  ASSERT_TRUE(Eventually([&] { return node(0).ready().code() == Code::kStaleEpoch; })) << node(0).ready();
  EXPECT_EQ(node(0).store().identity().epoch(), 6u);
  EXPECT_EQ(node(0).store().finalized_count(), 1u);
}

TEST_F(DataNodeFailover, ATokenOfAFormerLeaderAllowsOnlyReading) {
  StartWith(AllAddresses());
  AwaitReady();
  const Block block = Write(7);
  EXPECT_EQ(BeginWriteWith(8, 5), Code::kOk);
  EXPECT_EQ(BeginWriteWith(9, 6), Code::kOk) << "a token may bring the news of a failover";
  EXPECT_EQ(BeginWriteWith(10, 5), Code::kStaleEpoch);
  DataClient reader(info(0));
  reader.UseToken(TokenOf(7, 5));
  EXPECT_TRUE(reader.Read(block, 0, 10).ok());
  StartWith(AddressOf(1));
  EXPECT_EQ(node(0).store().identity().epoch(), 6u);
  ASSERT_TRUE(Eventually([&] { return BeginWriteWith(10, 5) == Code::kStaleEpoch; }));
}

TEST_F(DataNodeFailover, FollowsTheMembersThatTheLeaderNames) {
  StartWith(AddressOf(0));
  AwaitReady();
  const Block block = Write(7);
  group_[0]->SetMembers({AddressOf(0), AddressOf(1)});
  EXPECT_TRUE(Knows(1, block));
  group_[0]->SetMembers({AddressOf(0), AddressOf(2)});
  ASSERT_TRUE(Knows(2, block));
  const Block later = Write(8);
  ASSERT_TRUE(Knows(0, later) && Knows(2, later));
  EXPECT_FALSE(group_[1]->Has(info(0).id, later)) << "it has left the group";
}

TEST_F(DataNodeFailover, FindsTheLeaderThroughAStandby) {
  group_[1]->SetMembers({AddressOf(0), AddressOf(1)});
  group_[0]->SetMembers({AddressOf(0), AddressOf(1)});
  StartWith(AddressOf(1));
  AwaitReady();
  EXPECT_TRUE(Knows(0, Write(7)));
}

TEST_F(DataNodeFailover, TalksOnceToANameNodeThatHasTwoNames) {
  group_[0]->SetMembers({AddressOf(0)});
  StartWith("localhost:" + std::to_string(group_[0]->port()) + "," + AddressOf(0));
  ASSERT_TRUE(Eventually([&] { return group_[0]->registrations(info(0).id) >= 3; })) << "both, and then the one that stays";
  AwaitReady();
  for (uint64_t id = 7; id < 17; ++id) ASSERT_TRUE(Knows(0, Write(id)));
  EXPECT_EQ(group_[0]->registrations(info(0).id), 3);
}

}  // namespace
}  // namespace tusk::dfs
