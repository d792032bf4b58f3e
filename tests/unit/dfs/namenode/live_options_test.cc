// Each live setting is changed while the core runs, and the core does what it says.
#include "dfs/namenode/live_options.h"

#include <gmock/gmock.h>

#include <functional>
#include <map>

#include "dfs/protocol/settings.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

class LiveOptions : public CoreFixture {
 protected:
  LiveOptions() { Set("dfs.permissions", "false"); }
  void Set(const std::string& name, const std::string& value) {
    const Status set = config_.SetLive(name, value, "live");
    ASSERT_TRUE(set.ok()) << set;
    TakeLiveOptions(config_, *core);
  }
  void Silence(std::chrono::milliseconds by) {
    beating.clear();
    Advance(by);
  }
  // The rate of the copy that is ordered for a block with one replica of two; -1: none is.
  int64_t RepairRate() {
    for (const uint64_t node : {1, 2, 3}) {
      for (const NodeCommand& order : Beat(node)) {
        if (order.kind == NodeCommand::Kind::kTransfer) return static_cast<int64_t>(order.bytes_per_second);
      }
    }
    return -1;
  }
  void LoseAReplica() {
    AddNodes(3);
    const Block block = WriteFile("/file", {100}, 2)[0];
    Event(Holders("/file")[0], BlockEventKind::kDeleted, block);
  }

  config::Config config_ = config::Config::Defaults({kDfsSettings});
};

TEST_F(LiveOptions, TheTimeUntilANodeIsDead) {
  AddNodes(1);
  Set("dfs.datanode_dead_after", "60s");
  Silence(std::chrono::seconds(30));
  EXPECT_TRUE(core->blocks.nodes().IsLive(DataNodeId(1)));
  Set("dfs.datanode_dead_after", "20s");
  Tick();
  EXPECT_FALSE(core->blocks.nodes().IsLive(DataNodeId(1)));
}

TEST_F(LiveOptions, TheTimeThatACopyMayTake) {
  Set("dfs.pending_replication_timeout", "2s");
  Set("dfs.repair_bandwidth", "0");
  LoseAReplica();
  Advance(std::chrono::seconds(1));
  EXPECT_EQ(RepairRate(), 0);
  Advance(std::chrono::seconds(1));
  EXPECT_EQ(RepairRate(), -1);
  Advance(std::chrono::seconds(2));
  EXPECT_EQ(RepairRate(), 0) << "it was not reported in time, and is ordered again";
}

TEST_F(LiveOptions, TheBandwidthOfRepairs) {
  Set("dfs.repair_bandwidth", "7m");
  LoseAReplica();
  Advance(std::chrono::seconds(1));
  EXPECT_EQ(RepairRate(), 7 << 20);
}

TEST_F(LiveOptions, TheBalancerAsLongAsNobodyHasToldItOtherwise) {
  Set("dfs.balance", "false");
  Set("dfs.balance_bandwidth", "3m");
  Set("dfs.balance_threshold", "25");
  EXPECT_FALSE(core->blocks.balancer.running);
  EXPECT_EQ(core->blocks.balancer.bandwidth, 3u << 20);
  EXPECT_EQ(core->blocks.balancer.threshold, 25);
  core->blocks.balancer.running = true;  // tusk balancer start
  Set("dfs.list_limit", "5");
  EXPECT_TRUE(core->blocks.balancer.running);
}

TEST_F(LiveOptions, TheShareOfBlocksThatEndsSafeMode) {
  AddNodes(3);
  WriteFile("/file", {100});
  Restart(false);
  ASSERT_TRUE(core->safe_mode.on());
  Set("dfs.safemode_threshold", "0");
  Tick();
  EXPECT_FALSE(core->safe_mode.on());
}

TEST_F(LiveOptions, TheSilenceAfterWhichAWriterLosesItsFile) {
  AddNodes(3);
  ASSERT_TRUE(CreateFile("/file", client).ok());
  Advance(std::chrono::seconds(60));
  EXPECT_TRUE(StatPath("/file")->under_construction);
  Set("dfs.lease_hard_limit", "30s");
  Advance(std::chrono::seconds(1));
  EXPECT_FALSE(StatPath("/file")->under_construction);
}

TEST_F(LiveOptions, TheLimitsOfWhatIsMade) {
  AddNodes(3);
  Set("dfs.max_component_length", "3");
  EXPECT_THAT(Mkdir("/long").message(), HasSubstr("dfs.max_component_length"));
  Set("dfs.max_path_length", "16");
  EXPECT_THAT(Mkdir("/a/b/c/d/e/f/g/h/i").message(), HasSubstr("dfs.max_path_length"));
  Set("dfs.max_blocks_per_file", "1");
  const auto inode = CreateFile("/f", client);
  auto first = NextBlock(*inode, client);
  ASSERT_TRUE(first.ok()) << first.status();
  first->block.length = 10;
  for (const DataNodeInfo& node : first->locations) Received(node.id.value(), first->block);
  EXPECT_THAT(NextBlock(*inode, client, first->block).status().message(), HasSubstr("dfs.max_blocks_per_file"));
}

TEST_F(LiveOptions, TheLengthOfAPage) {
  for (const char* path : {"/a", "/b", "/c"}) ASSERT_TRUE(Mkdir(path).ok());
  EXPECT_EQ(Names("/")->size(), 3u);
  Set("dfs.list_limit", "2");
  EXPECT_EQ(Names("/")->size(), 2u);
}

TEST_F(LiveOptions, WhetherThereIsATrashAndForHowLong) {
  client.user = "ann";
  core->groups.Put("ann", {});
  const auto remove = [&](const std::string& path) {
    ASSERT_TRUE(Mkdir(path).ok());
    ASSERT_TRUE(Call<kDelete>([&](auto request) {
                  FillCaller(request.initCaller(), client);
                  request.setPath(path);
                  request.setRecursive(true);
                }).ok());
  };
  const auto pass = [&](std::chrono::minutes time) {
    clock.Advance(time);
    asio::co_spawn(context, core->trash.Step(*core), asio::detached);
    Poll();
  };
  remove("/one");
  EXPECT_FALSE(StatPath("/user").ok()) << "there is none";
  Set("dfs.trash_interval", "1h");
  Set("dfs.trash_checkpoint_interval", "10m");
  remove("/two");
  EXPECT_TRUE(StatPath("/user/ann/.Trash/Current/two").ok());
  pass(std::chrono::minutes(10));
  pass(std::chrono::minutes(10));
  EXPECT_FALSE(StatPath("/user/ann/.Trash/Current").ok()) << "it has become a checkpoint";
  pass(std::chrono::minutes(20));
  EXPECT_EQ(Names("/user/ann/.Trash")->size(), 1u);
  Set("dfs.trash_interval", "15m");
  pass(std::chrono::minutes(10));
  EXPECT_EQ(Names("/user/ann/.Trash")->size(), 0u);
}

TEST_F(LiveOptions, WhetherPermissionsAreCheckedAndWhoStandsAboveThem) {
  ASSERT_TRUE(Mkdir("/d").ok());
  core->groups.Put("eve", {"admins"});
  client.user = "eve";
  EXPECT_TRUE(Mkdir("/d/one").ok());
  Set("dfs.permissions", "true");
  EXPECT_EQ(Mkdir("/d/two").code(), Code::kPermissionDenied);
  Set("dfs.superuser_group", "admins");
  EXPECT_TRUE(Mkdir("/d/two").ok());
}

TEST_F(LiveOptions, HowLongBlocksOfANewerDirectoryAreKept) {
  AddNodes(1);
  ReportAll(1, {{BlockId(5), Generation(9999), 1}});
  ASSERT_TRUE(Call<kSafeMode>([](auto request) {
                request.setAction(wire::SafeModeRequest::Action::LEAVE);
                request.setForce(true);
              }).ok());
  Advance(std::chrono::seconds(2));
  EXPECT_THAT(Beat(1), IsEmpty());
  Set("dfs.unknown_block_grace", "1s");
  EXPECT_EQ(Beat(1).size(), 1u);
}

// stripes_test.cc shows what these options do.
TEST_F(LiveOptions, OfErasureCodingReachTheCore) {
  for (const char* name : {"ec.min_age", "ec.repair_delay", "ec.reclaim_after", "ec.scan_interval"}) Set(name, "7s");
  Set("ec.bandwidth", "7m");
  const ErasureOptions& erasure = core->options.erasure;
  for (const auto time : {erasure.min_age, core->blocks.options().repair_delay, erasure.reclaim_after, erasure.scan_interval}) {
    EXPECT_EQ(time, std::chrono::seconds(7));
  }
  EXPECT_EQ(erasure.bandwidth, 7U << 20);
}

// The others are seen by tests/integration/dfs/live_settings_test.cc, those of DataNodes too.
TEST_F(LiveOptions, AreThoseThatThisFileKnows) {
  std::set<std::string_view> known = {"dfs.datanode_dead_after",
                                      "dfs.pending_replication_timeout",
                                      "dfs.repair_bandwidth",
                                      "dfs.balance",
                                      "dfs.balance_bandwidth",
                                      "dfs.balance_threshold",
                                      "dfs.safemode_threshold",
                                      "dfs.lease_hard_limit",
                                      "dfs.max_component_length",
                                      "dfs.max_path_length",
                                      "dfs.max_blocks_per_file",
                                      "dfs.list_limit",
                                      "dfs.permissions",
                                      "dfs.superuser_group",
                                      "dfs.snapshot_interval",
                                      "dfs.snapshot_interval_entries",
                                      "dfs.trash_interval",
                                      "dfs.trash_checkpoint_interval",
                                      "dfs.scrub_rate",
                                      "dfs.scrub_period",
                                      "dfs.folder_balance_rate",
                                      "dfs.folder_balance_threshold",
                                      "dfs.unknown_block_grace",
                                      "ec.min_age",
                                      "ec.bandwidth",
                                      "ec.repair_delay",
                                      "ec.reclaim_after",
                                      "ec.scan_interval"};
  for (const config::SettingInfo* setting : kDfsSettings) {
    if (setting->live) {
      EXPECT_EQ(known.erase(setting->name), 1u) << "write a test that the NameNode obeys " << setting->name;
    }
  }
  EXPECT_THAT(known, IsEmpty()) << "declare them Live again, or take them out of this list";
}

}  // namespace
}  // namespace tusk::dfs::namenode
