#include "coordination/server/membership.h"

#include <gtest/gtest.h>

#include "common/storage/memory_disk.h"
#include "coordination/server/reconfig.h"

namespace tusk::coordination {
namespace {

raft::Configuration Three() {
  return {{5, 6}, {7}, {{5, "10.0.0.1:2888;10.0.0.1:2181;1"}, {6, "10.0.0.2:2888;;2"}, {7, "10.0.0.3:2888;10.0.0.3:2181;3"}}};
}

TEST(Membership, IsToldToClientsAsZooKeeperWritesIt) {
  EXPECT_EQ(ClientConfiguration(Three(), 0x1a),
            "server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181\n"
            "server.2=10.0.0.2:2888:3888:participant\n"
            "server.3=10.0.0.3:2888:3888:observer;10.0.0.3:2181\n"
            "version=1a");
  EXPECT_EQ(ClientConfiguration({{5}, {}, {{5, "10.0.0.1:65000;;1"}}}, 1), "server.1=10.0.0.1:65000:64000:participant\nversion=1")
      << "ZooKeeper's clients refuse a line with one port twice";
  EXPECT_EQ(ClientConfiguration({{5}, {}, {{5, ";;1"}}}, 1), "version=1") << "a restored group, before its start";
}

// Curator replaces the addresses that its user has given with these.
TEST(Membership, DoesNotSendClientsOfOtherMachinesToThemselves) {
  EXPECT_EQ(ClientConfiguration({{5}, {}, {{5, "10.0.0.1:2888;127.0.0.1:2181;1"}}}, 1),
            "server.1=10.0.0.1:2888:3888:participant\nversion=1");
  EXPECT_EQ(ClientConfiguration({{5}, {}, {{5, "127.0.0.1:2888;127.0.0.1:2181;1"}}}, 1),
            "server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181\nversion=1");
}

TEST(Membership, FindsAMemberByAddressNumberAndId) {
  EXPECT_EQ(FindMember(Three(), "10.0.0.2:2888"), 6u);
  EXPECT_EQ(FindMember(Three(), "3"), 7u);
  EXPECT_EQ(FindMember(Three(), "9"), std::nullopt);
  EXPECT_EQ(FindMember({{0xabc}, {}, {}}, "abc"), 0xabcu);
  EXPECT_EQ(FindMember(Three(), ""), std::nullopt);
}

TEST(Membership, GivesAMemberTheNumberThatItWantsIfItIsFree) {
  EXPECT_EQ(FreeNumber(Three(), 9), 9u);
  EXPECT_EQ(FreeNumber(Three(), 2), 4u);
  EXPECT_EQ(FreeNumber(Three(), 0), 4u);
}

TEST(Membership, ReadsServersAsZooKeepersUsersWriteThem) {
  const auto server = ParseServer("server.4=10.0.0.4:2888:3888:participant;0.0.0.0:2181");
  ASSERT_TRUE(server);
  EXPECT_EQ(server->address, "10.0.0.4:2888");
  EXPECT_EQ(server->number, 4u);
  EXPECT_TRUE(ParseServer("server.4=10.0.0.4:2888:3888;2181"));
  for (const char* wrong : {"", "server.=a:1:2;3", "server.x=a:1:2;3", "server.4", "server.4=", "server.4=a", "server.4=a:b:c;1",
                            "server.4=10.0.0.4:2888:3888:observer;2181", "4=a:1:2;3"}) {
    EXPECT_FALSE(ParseServer(wrong)) << wrong;
  }
}

TEST(Membership, TheSettingNamesEachAddressOnceAndTheOwnOne) {
  EXPECT_EQ(*ParseMembers("b:2, a:1", "b:2"), (std::vector<std::string>{"a:1", "b:2"}));
  EXPECT_EQ(*ParseMembers("", "b:2"), (std::vector<std::string>{"b:2"}));
  EXPECT_EQ(ParseMembers("a:1,b:2", "c:3").status().code(), Code::kInvalidArgument);
  EXPECT_EQ(ParseMembers("a:1,b:2,a:1", "a:1").status().code(), Code::kInvalidArgument);
  EXPECT_FALSE(ParseMembers("a:1,,b:2", "a:1").ok());
}

TEST(Reconfig, NamesWhoComesAndWhoGoes) {
  const auto change = ToMemberChange({.joining = "server.4=10.0.0.4:1:2;3", .leaving = "2,77", .all = "", .version = 5}, Three());
  ASSERT_TRUE(change);
  ASSERT_EQ(change->joining.size(), 1u);
  EXPECT_EQ(change->leaving, (std::vector<std::string>{"2"})) << "77 has left already";
  EXPECT_EQ(change->version, 5);
  EXPECT_FALSE(ToMemberChange({.joining = "nonsense", .leaving = "", .all = ""}, Three()));
  const auto all = ToMemberChange({.joining = "", .leaving = "", .all = "server.1=10.0.0.1:2888:2888;2181"}, Three());
  ASSERT_TRUE(all);
  EXPECT_EQ(all->leaving, (std::vector<std::string>{"10.0.0.2:2888", "10.0.0.3:2888"}));
}

TEST(MemberIdentity, IsMadeWithTheFolderAndGoesWithIt) {
  storage::MemoryDisk disk;
  auto made = OpenIdentity(disk, "/c");
  ASSERT_TRUE(made.ok()) << made.status();
  EXPECT_EQ(OpenIdentity(disk, "/c")->self, made->self);
  ASSERT_EQ(disk.RemoveAll("/c"), OkStatus());
  EXPECT_NE(OpenIdentity(disk, "/c")->self, made->self);
}

TEST(MemberIdentity, IsNotBelievedWithoutTheLogThatHasItsVotes) {
  storage::MemoryDisk disk;
  MemberIdentity identity = *OpenIdentity(disk, "/c");
  identity.cluster = 9;
  identity.first = {{identity.self}, {}, {{identity.self, "a:1;;1"}}};
  ASSERT_EQ(SaveIdentity(disk, "/c", identity), OkStatus());
  EXPECT_EQ(OpenIdentity(disk, "/c").status().code(), Code::kFailedPrecondition);
  ASSERT_EQ(disk.CreateDirectories("/c/log"), OkStatus());
  ASSERT_EQ(storage::WriteFileAtomically(disk, "/c/log/meta", "x"), OkStatus());
  const auto again = OpenIdentity(disk, "/c");
  ASSERT_TRUE(again.ok()) << again.status();
  EXPECT_EQ(again->cluster, 9u);
  EXPECT_EQ(again->first, identity.first);
}

TEST(MemberIdentity, IsNotMadeForAStateThatIsThereAlready) {
  storage::MemoryDisk disk;
  ASSERT_EQ(disk.CreateDirectories("/c/snapshots"), OkStatus());
  EXPECT_EQ(OpenIdentity(disk, "/c").status().code(), Code::kFailedPrecondition) << "a restore that was cut short";
}

TEST(MemberIdentity, OfAnOlderFolderGoesOn) {
  storage::MemoryDisk disk;
  ASSERT_EQ(disk.CreateDirectories("/c/log"), OkStatus());
  ASSERT_EQ(storage::WriteFileAtomically(disk, "/c/log/meta", "x"), OkStatus());
  ASSERT_EQ(storage::WriteFileAtomically(disk, "/c/identity", std::string("\1\7\5")), OkStatus());
  const auto old = OpenIdentity(disk, "/c");
  ASSERT_TRUE(old.ok()) << old.status();
  EXPECT_EQ(old->self, 5u);
  EXPECT_EQ(old->cluster, 7u);
  EXPECT_EQ(old->log_cluster, 7u);
  ASSERT_EQ(storage::WriteFileAtomically(disk, "/c/identity", std::string("\3\7\5")), OkStatus());
  EXPECT_EQ(OpenIdentity(disk, "/c").status().code(), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::coordination
