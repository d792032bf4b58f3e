#include "common/base/random.h"
#include "coordination/tree/path.h"
#include "tests/unit/coordination/tree/tree_fixture.h"

namespace tusk::coordination {
namespace {

using Strings = std::vector<std::string>;

TEST_F(TreeTest, ANewTreeHasWhatZooKeepersHas) {
  for (const auto* path : {"/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config"}) {
    EXPECT_TRUE(Exists(path)) << path;
    EXPECT_EQ(Do(DeleteNode(path)), ZError::kBadArguments) << path;
  }
  EXPECT_EQ(StatOf("/").cversion, -1) << "its only child was never created";
  EXPECT_EQ(Do(SetNode("/zookeeper/config", "x")), ZError::kNoAuth);
}

TEST_F(TreeTest, CountsVersionsAndTransactionsAsClientsExpect) {
  ASSERT_EQ(Do(CreateNode("/a", "one")), ZError::kOk);
  time_ms_ = 2000;
  ASSERT_EQ(Do(SetNode("/a", "three", 0)), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/a/b")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/a/c")), ZError::kOk);
  ASSERT_EQ(Do(DeleteNode("/a/b")), ZError::kOk);
  const Stat expected{.czxid = 1,
                      .mzxid = 2,
                      .ctime = 1000,
                      .mtime = 2000,
                      .version = 1,
                      .cversion = 3,
                      .aversion = 0,
                      .ephemeral_owner = 0,
                      .data_length = 5,
                      .children = 1,
                      .pzxid = 5};
  EXPECT_EQ(StatOf("/a"), expected);
  EXPECT_EQ(StatOf("/a/c").pzxid, 4);
}

TEST_F(TreeTest, RefusesWhatCannotBe) {
  ASSERT_EQ(Do(CreateNode("/a")), ZError::kOk);
  EXPECT_EQ(Do(CreateNode("/a")), ZError::kNodeExists);
  EXPECT_EQ(Do(CreateNode("/")), ZError::kNodeExists);
  EXPECT_EQ(Do(CreateNode("/b/c")), ZError::kNoNode);
  EXPECT_EQ(Do(CreateNode("b")), ZError::kBadArguments);
  EXPECT_EQ(Do(CreateNode("/a/")), ZError::kBadArguments);
  EXPECT_EQ(Do(CreateNode("/a/..")), ZError::kBadArguments);
  EXPECT_EQ(Do({.kind = OperationKind::kCreate, .path = "/x", .data = {}, .mode = 7, .acl = {}}), ZError::kBadArguments);
  EXPECT_EQ(Do(SetNode("/b", "")), ZError::kNoNode);
  EXPECT_EQ(Do(SetNode("/a", "", 4)), ZError::kBadVersion);
  EXPECT_EQ(Do(DeleteNode("/a", 4)), ZError::kBadVersion);
  ASSERT_EQ(Do(CreateNode("/a/b")), ZError::kOk);
  EXPECT_EQ(Do(DeleteNode("/a")), ZError::kNotEmpty);
  EXPECT_EQ(Do(DeleteNode("/b")), ZError::kNoNode);
}

TEST_F(TreeTest, NumbersSequentialNodesByTheCreationsOfTheirParent) {
  ASSERT_EQ(Do(CreateNode("/q")), ZError::kOk);
  EXPECT_EQ(Run({CreateNode("/q/n-", "", CreateMode::kSequential)}).results[0].path, "/q/n-0000000000");
  ASSERT_EQ(Do(DeleteNode("/q/n-0000000000")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/q/other")), ZError::kOk);
  EXPECT_EQ(Run({CreateNode("/q/n-", "", CreateMode::kSequential)}).results[0].path, "/q/n-0000000002");
  EXPECT_EQ(Run({CreateNode("/q/", "", CreateMode::kSequential)}).results[0].path, "/q/0000000003");
}

TEST_F(TreeTest, AMultiHappensAsAWholeOrLeavesNoTrace) {
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/a", "old")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/a/gone", "", CreateMode::kEphemeral), 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a/zookeeper_limits", "count=9,bytes=-1")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a/zookeeper_stats")), ZError::kOk);
  const std::string before = Picture(tree_);
  Events();
  const Outcome failed =
      Run({CreateNode("/a/new", "x", CreateMode::kContainer), DeleteNode("/a/gone"), CreateNode("/a/gone"), SetNode("/a", "new"),
           SetNodeAcl("/a", EncodeAcl({{kRead, {"world", "anyone"}}})), CheckNode("/a", 7), CreateNode("/never")},
          5);
  EXPECT_EQ(failed.error, ZError::kBadVersion);
  ASSERT_EQ(failed.results.size(), 7u);
  EXPECT_EQ(failed.results[0].error, ZError::kOk);
  EXPECT_EQ(failed.results[5].error, ZError::kBadVersion);
  EXPECT_EQ(failed.results[6].error, ZError::kRuntimeInconsistency);
  EXPECT_EQ(Picture(tree_), before);
  EXPECT_EQ(Events(), Strings());

  const Outcome done = Run({CreateNode("/a/new"), SetNode("/a/new", "x", 0), DeleteNode("/a/gone"), CheckNode("/a", 0)}, 5);
  EXPECT_EQ(done.error, ZError::kOk);
  EXPECT_EQ(StatOf("/a/new").mzxid, zxid());
  EXPECT_EQ(Events(), (Strings{"created /a/new", "children of /a", "changed /a/new", "deleted /a/gone", "children of /a"}));
}

TEST_F(TreeTest, KeepsChildrenInTheOrderOfTheirCreationWhateverIsTakenBack) {
  Random random(1);
  std::vector<std::string> expected;
  const auto children = [](const Tree& tree) {
    std::vector<std::string> names;
    tree.nodes().ForEachChild(tree.Find("/p"), [&](NodeNumber child) { names.emplace_back(tree.nodes()[child].name()); });
    return names;
  };
  ASSERT_EQ(Do(CreateNode("/p")), ZError::kOk);
  for (int i = 0; i < 2000; ++i) {
    const std::string fresh = "/p/" + std::to_string(i);
    const bool fails = random.OneIn(3);
    std::vector<std::string> after = expected, paths;
    std::vector<Operation> operations = {CreateNode(fresh)};
    after.push_back(std::to_string(i));
    for (uint64_t n = random.Below(4); n > 0; --n) {
      const auto gone = after.begin() + static_cast<ptrdiff_t>(random.Below(after.size()));
      paths.push_back("/p/" + *gone);
      after.erase(gone);
      if (after.empty()) break;
    }
    for (const std::string& path : paths) operations.push_back(DeleteNode(path));
    if (fails) operations.push_back(DeleteNode("/nothing"));
    ASSERT_EQ(Run(operations).error, fails ? ZError::kNoNode : ZError::kOk);
    if (!fails) expected = after;
    ASSERT_EQ(children(tree_), expected) << "after step " << i;
  }
  Tree copy;
  SnapshotWriter writer(tree_);
  SnapshotReader reader(copy);
  for (std::string chunk; writer.Next(1 << 20, &chunk);) ASSERT_EQ(reader.Take(chunk), OkStatus());
  ASSERT_EQ(reader.Finish(), OkStatus());
  EXPECT_EQ(children(copy), expected);
}

TEST_F(TreeTest, EphemeralNodesEndWithTheirSession) {
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/b", "", CreateMode::kEphemeral), 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/a", "", CreateMode::kEphemeral), 5), ZError::kOk);
  EXPECT_EQ(StatOf("/a").ephemeral_owner, 5);
  EXPECT_EQ(Do(CreateNode("/a/child"), 5), ZError::kNoChildrenForEphemerals);
  Events();
  EXPECT_EQ(OnSession(CommandKind::kCloseSession, 5), ZError::kOk);
  EXPECT_EQ(Events(), (Strings{"deleted /a", "children of /", "deleted /b", "children of /", "end of 5"}));
  EXPECT_EQ(Do(CreateNode("/c"), 5), ZError::kSessionExpired);
  EXPECT_EQ(OnSession(CommandKind::kCloseSession, 5), ZError::kSessionExpired);
}

TEST_F(TreeTest, ASessionMovesWithItsPasswordOnly) {
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5, 'p'), ZError::kOk);
  EXPECT_EQ(OnSession(CommandKind::kAttachSession, 5, 'q', kServer + 1), ZError::kSessionExpired);
  EXPECT_EQ(Do(CreateNode("/a"), 5), ZError::kOk);
  EXPECT_EQ(OnSession(CommandKind::kAttachSession, 5, 'p', kServer + 1), ZError::kOk);
  EXPECT_EQ(Do(CreateNode("/b"), 5), ZError::kSessionMoved) << "of the server where its client was";
}

TEST_F(TreeTest, ContainersAndNodesWithATimeToLiveEndWhenTheyAreOfNoUse) {
  ASSERT_EQ(Do(CreateNode("/c", "", CreateMode::kContainer)), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/t", "", CreateMode::kTtl, 500)), ZError::kOk);
  EXPECT_EQ(Do(CreateNode("/u", "", CreateMode::kTtl, 0)), ZError::kBadArguments);
  EXPECT_EQ(tree_.Reapable(time_ms_, 10), Strings()) << "a container that never had children waits for them";
  ASSERT_EQ(Do(CreateNode("/c/child")), ZError::kOk);
  ASSERT_EQ(Do(DeleteNode("/c/child")), ZError::kOk);
  time_ms_ += 501;
  EXPECT_EQ(tree_.Reapable(time_ms_, 10), (Strings{"/c", "/t"}));
  ASSERT_EQ(Do(CreateNode("/c/child")), ZError::kOk);
  Command reap;
  reap.time_ms = time_ms_;
  reap.kind = CommandKind::kReap;
  reap.operations = {DeleteNode("/c"), DeleteNode("/t"), DeleteNode("/zookeeper")};
  Apply(reap);
  EXPECT_TRUE(Exists("/c")) << "a child came first";
  EXPECT_FALSE(Exists("/t"));
  EXPECT_TRUE(Exists("/zookeeper"));
}

TEST_F(TreeTest, AsksForPermissions) {
  const Identity ann{"digest", "ann:hash"}, bob{"digest", "bob:hash"}, address{"ip", "10.1.2.3"};
  Operation create = CreateNode("/a");
  const std::string owned = EncodeAcl({{kAllPermissions, {"auth", ""}}, {kRead, {"ip", "10.0.0.0/8"}}});
  create.acl = owned;
  EXPECT_EQ(Do(create, 0, {address}), ZError::kInvalidAcl) << "an address is no authentication";
  ASSERT_EQ(Do(create, 0, {address, ann}), ZError::kOk);
  EXPECT_EQ(tree_.AclOf(tree_.Find("/a")), (Acl{{kAllPermissions, ann}, {kRead, {"ip", "10.0.0.0/8"}}}));
  EXPECT_EQ(Do(SetNode("/a", "x"), 0, {bob}), ZError::kNoAuth);
  EXPECT_EQ(Do(CheckNode("/a", 0), 0, {address}), ZError::kOk);
  EXPECT_EQ(Do(CheckNode("/a", 0), 0, {{"ip", "11.1.2.3"}}), ZError::kNoAuth);
  EXPECT_EQ(Do(CreateNode("/a/b"), 0, {bob}), ZError::kNoAuth);
  ASSERT_EQ(Do(CreateNode("/a/b"), 0, {ann}), ZError::kOk);
  EXPECT_EQ(Do(DeleteNode("/a/b"), 0, {bob}), ZError::kNoAuth) << "the parent's permission counts";
  EXPECT_EQ(Do(SetNodeAcl("/a", ""), 0, {bob}), ZError::kNoAuth);
  EXPECT_EQ(Do(SetNodeAcl("/a", ""), 0, {ann}), ZError::kOk);
  EXPECT_EQ(Do(SetNode("/a", "x"), 0, {bob}), ZError::kOk);
  EXPECT_EQ(StatOf("/a").aversion, 1);
}

TEST_F(TreeTest, HardQuotasRejectWritesOverTheLimitAndUsageIsTracked) {
  ASSERT_EQ(Do(CreateNode("/a", "12")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a")), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a/zookeeper_limits", "count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=3")),
            ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/zookeeper/quota/a/zookeeper_stats")), ZError::kOk);
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=1,bytes=2");
  EXPECT_EQ(Do(CreateNode("/a/b", "123")), ZError::kOk);
  EXPECT_EQ(Do(SetNode("/a/b", "1234")), ZError::kQuotaExceeded);
  EXPECT_EQ(Do(CreateNode("/a/c")), ZError::kOk);
  EXPECT_EQ(Do(CreateNode("/a/d")), ZError::kQuotaExceeded);
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=3,bytes=5");
  ASSERT_EQ(Do(DeleteNode("/zookeeper/quota/a/zookeeper_limits")), ZError::kOk);
  EXPECT_EQ(Do(CreateNode("/a/d")), ZError::kOk);
}

TEST_F(TreeTest, WhoTheMembersAreNoClientSets) {
  EXPECT_EQ(Do(SetNode(kConfigPath, "server.1=mine"), 0, {{"super", ""}}), ZError::kNoAuth);
}

TEST_F(TreeTest, WhatIsDeletedIsCalledByItsOwnPath) {
  ASSERT_EQ(Do(CreateNode("/a")), ZError::kOk);
  for (const auto* path : {"//a", "/a/", "/./a", "/b/../a"}) EXPECT_EQ(Do(DeleteNode(path)), ZError::kNoNode) << path;
  EXPECT_TRUE(Exists("/a"));
}

TEST_F(TreeTest, AnAclThatWouldTakeLongIsRefused) {
  const auto acl_of = [](int32_t entries, const std::string& scheme) {
    Acl acl;
    for (int32_t i = 1; i <= entries; ++i) acl.push_back({i, {scheme, scheme == "auth" ? "" : "anyone"}});
    return EncodeAcl(acl);
  };
  std::vector<Identity> caller;
  for (int i = 0; i < 100; ++i) caller.push_back({"digest", "u" + std::to_string(i) + ":x"});
  const std::string most = acl_of(1000, "world"), more = acl_of(1001, "world"), few = acl_of(10, "auth"),
                    many = acl_of(11, "auth");
  EXPECT_EQ(Do(SetNodeAcl("/", most)), ZError::kOk);
  EXPECT_EQ(Do(SetNodeAcl("/", more)), ZError::kInvalidAcl);
  EXPECT_EQ(Do(SetNodeAcl("/", few), 0, caller), ZError::kOk) << "1000 when each user stands in it";
  caller.push_back({"super", ""});
  EXPECT_EQ(Do(SetNodeAcl("/", many), 0, caller), ZError::kInvalidAcl);
}

TEST_F(TreeTest, ANodeCountsForTheNearestQuotaAboveItOnly) {
  const auto set_quota = [&](const std::string& path) {
    ASSERT_EQ(Do(CreateNode("/zookeeper/quota" + path + "/zookeeper_limits", "count=9")), ZError::kOk);
    ASSERT_EQ(Do(CreateNode("/zookeeper/quota" + path + "/zookeeper_stats")), ZError::kOk);
  };
  for (const auto* path : {"/a", "/a/b", "/a/b/c", "/zookeeper/quota/a", "/zookeeper/quota/a/b"}) {
    ASSERT_EQ(Do(CreateNode(path, "12")), ZError::kOk);
  }
  set_quota("/a");
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=3,bytes=6");
  set_quota("/a/b");
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=1,bytes=2");
  EXPECT_EQ(DataOf("/zookeeper/quota/a/b/zookeeper_stats"), "count=2,bytes=4");
  ASSERT_EQ(Do(SetNode("/a/b/c", "1234")), ZError::kOk);
  ASSERT_EQ(Do(DeleteNode("/zookeeper/quota/a/b/zookeeper_limits")), ZError::kOk);
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=3,bytes=8");
  ASSERT_EQ(Do(SetNode("/zookeeper/quota/a/zookeeper_stats", "mine")), ZError::kOk);
  EXPECT_EQ(DataOf("/zookeeper/quota/a/zookeeper_stats"), "count=3,bytes=8") << "they are the service's to tell";
}

TEST_F(TreeTest, TimeDoesNotGoBack) {
  ASSERT_EQ(Do(CreateNode("/a")), ZError::kOk);
  time_ms_ = 10;
  ASSERT_EQ(Do(CreateNode("/b")), ZError::kOk);
  EXPECT_EQ(StatOf("/b").ctime, 1000);
}

TEST(TreePath, FollowsZooKeepersRules) {
  for (const auto* good : {"/", "/a", "/a/b", "/...", "/\xC3\xA9", "/ "}) EXPECT_TRUE(IsValidPath(good)) << good;
  for (const auto* bad : {"", "a", "/a/", "//", "/a//b", "/.", "/../a", "/a/./b", "/\x01", "/\x7F", "/\xC2\x80", "/\xEE\x80\x80",
                          "/\xF0\x9F\x98\x80", "/\xFF", "/\xC3"}) {
    EXPECT_FALSE(IsValidPath(bad)) << bad;
  }
}

}  // namespace
}  // namespace tusk::coordination
