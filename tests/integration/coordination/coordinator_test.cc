// Coordinators as their daemons run them, with clients on sockets.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "common/rpc/client.h"
#include "common/text/delimited.h"
#include "coordination/client/client_channel.h"
#include "coordination/group/member_methods.h"
#include "coordination/server/backup.h"
#include "coordination/server/membership.h"
#include "coordination/server/replies.h"
#include "coordination/tree/path.h"
#include "tests/harness/eventually.h"
#include "tests/integration/coordination/coordinators_fixture.h"

namespace tusk::coordination {
namespace {

using testing::Eventually;

struct TestClient : ClientChannel {
  Result<Answer> Create(std::string_view path, std::string_view data = "", int32_t flags = 0) {
    return Ask(OpCode::kCreate, [&](JuteWriter& out) { FillCreate(out, path, data, flags); });
  }
  Result<Answer> Exists(std::string_view path) {
    return Ask(OpCode::kExists, [&](JuteWriter& out) {
      out.Text(path);
      out.Bool(false);
    });
  }
  Result<Answer> Sync() {
    return Ask(OpCode::kSync, [&](JuteWriter& out) { out.Text("/"); });
  }
};

class CoordinatorTest : public CoordinatorsFixture {
 protected:
  // As `tusk coord member` asks; at a coordinator that leads.
  Result<rpc::Message<wire::ChangeMembersReply>> ChangeMembers(size_t at, const std::string& joining,
                                                               const std::string& leaving) {
    LoopThread loop("admin");
    rpc::Client client(loop, {});
    return client.CallBlocking(*net::ParseEndpoint(AddressOf(at)), kChangeMembers,
                               [&](wire::ChangeMembersRequest::Builder request) {
                                 if (!joining.empty()) request.initJoining(1).set(0, joining);
                                 if (leaving.empty()) return;
                                 const auto names = text::Split(leaving, ',');
                                 auto list = request.initLeaving(static_cast<unsigned>(names.size()));
                                 for (unsigned i = 0; i < names.size(); ++i) list.set(i, std::string(names[i]));
                               });
  }
  // At whoever leads, as soon as somebody does.
  Status Change(const std::string& joining, const std::string& leaving) {
    Status status;
    EXPECT_TRUE(Eventually([&] {
      status = ChangeMembers(Leader(), joining, leaving).status();
      return status.code() != Code::kNotLeader && status.code() != Code::kUnavailable;
    })) << status;
    return status;
  }
  // "1 voter, 2 silent": by number; nothing while nobody leads.
  std::string Members() {
    for (size_t i = 0; i < members_.size(); ++i) {
      if (!members_[i] || !members_[i]->leads()) continue;
      const auto reply = ChangeMembers(i, {}, {});
      if (!reply.ok()) continue;
      std::map<uint64_t, std::string> roles;
      for (const auto member : (*reply)->getMembers()) {
        roles[member.getNumber()] = !member.getVotes() ? "learner" : member.getAnswers() ? "voter" : "silent";
      }
      std::string text;
      for (const auto& [number, role] : roles) text += (text.empty() ? "" : ", ") + std::to_string(number) + " " + role;
      return text;
    }
    return "";
  }
  void ExpectMembers(const std::string& expected) {
    EXPECT_TRUE(Eventually([&] { return Members() == expected; })) << "found " << Members() << ", expected " << expected;
  }
  // A client with a session, as soon as the server can give one.
  std::unique_ptr<TestClient> Connect(size_t member, int32_t timeout_ms = 10'000) {
    auto client = std::make_unique<TestClient>();
    Status connected = Unavailable("not tried");
    EXPECT_TRUE(Eventually([&] {
      *client = TestClient();
      connected = client->Connect(members_[member]->client_endpoint(), timeout_ms);
      return connected.ok();
    })) << connected;
    return client;
  }
  static ZError ErrorOf(const Result<TestClient::Answer>& answer) {
    EXPECT_TRUE(answer.ok()) << answer.status();
    return answer.ok() ? answer->error : ZError::kMarshalling;
  }
};

TEST_F(CoordinatorTest, OneAloneFindsEverythingAgain) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto client = Connect(0);
  EXPECT_EQ(ErrorOf(client->Create("/a", "data")), ZError::kOk);
  EXPECT_EQ(ErrorOf(client->Create("/e", "", 1)), ZError::kOk);
  // Enough for snapshots.
  const std::string data(100'000, 'x');
  for (int i = 0; i < 40; ++i) ASSERT_EQ(ErrorOf(client->Create("/a/" + std::to_string(i), data)), ZError::kOk);
  ASSERT_TRUE(Eventually([&] { return !storage::Disk::Posix().List(folder_.path() + "/0/snapshots")->empty(); }));
  members_[0].reset();
  ASSERT_NO_FATAL_FAILURE(Start(0));
  const auto again = std::make_unique<TestClient>();
  ASSERT_EQ(again->Connect(members_[0]->client_endpoint(), 10'000, client->session(), client->password()), OkStatus());
  EXPECT_EQ(ErrorOf(again->Exists("/a/39")), ZError::kOk);
  EXPECT_EQ(ErrorOf(again->Exists("/e")), ZError::kOk) << "its session goes on";
}

TEST_F(CoordinatorTest, ThreeAnswerAsOneAndOutliveTheirLeader) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader();
  const size_t other = (leader + 1) % 3, third = (leader + 2) % 3;
  const auto client = Connect(other);
  for (int i = 0; i < 100; ++i) {
    client->Add(OpCode::kCreate, [&](JuteWriter& out) { FillCreate(out, "/n" + std::to_string(i), "x"); });
  }
  ASSERT_EQ(client->Flush(), OkStatus());
  for (int i = 0; i < 100; ++i) ASSERT_EQ(ErrorOf(client->Next()), ZError::kOk) << i;
  const auto reader = Connect(third);
  ASSERT_EQ(ErrorOf(reader->Sync()), ZError::kOk);
  EXPECT_EQ(ErrorOf(reader->Exists("/n99")), ZError::kOk);

  members_[leader].reset();
  const auto survivor = Connect(third);
  ASSERT_EQ(ErrorOf(survivor->Create("/after")), ZError::kOk);
  ASSERT_EQ(ErrorOf(survivor->Sync()), ZError::kOk);
  EXPECT_EQ(ErrorOf(survivor->Exists("/n99")), ZError::kOk);
}

TEST_F(CoordinatorTest, ASilentClientLosesItsSessionOnAnyServer) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t follower = (Leader() + 1) % 3;
  const auto other = Connect(follower);
  auto silent = Connect(follower, 300);
  ASSERT_EQ(ErrorOf(silent->Create("/e", "", 1)), ZError::kOk) << "it was there, though perhaps not for long";
  EXPECT_TRUE(Eventually([&] { return ErrorOf(other->Exists("/e")) == ZError::kNoNode; }));
  TestClient late;
  EXPECT_EQ(late.Connect(members_[follower]->client_endpoint(), 300, silent->session(), silent->password()).code(),
            Code::kFailedPrecondition);
}

TEST_F(CoordinatorTest, OneGrowsToThreeOnlineAndTwoLeaveAtOnceTheLeaderAmongThem) {
  ASSERT_NO_FATAL_FAILURE(Start(0, ""));
  const auto client = Connect(0, 40'000);  // silent while others start
  ASSERT_EQ(ErrorOf(client->Create("/before")), ZError::kOk);
  EXPECT_EQ(ChangeMembers(0, AddressOf(1), {}).status().code(), Code::kFailedPrecondition) << "nobody answers there";
  for (const size_t added : {1, 2}) {
    ASSERT_NO_FATAL_FAILURE(Start(added, AddressOf(0) + "," + AddressOf(added)));
    ASSERT_EQ(Change(AddressOf(added), {}), OkStatus());
  }
  ExpectMembers("1 voter, 2 voter, 3 voter");
  ASSERT_EQ(ErrorOf(Connect(1)->Create("/with-three")), ZError::kOk);
  const size_t leader = Leader(), other = leader == 0 ? 1 : 0, stays = 3 - leader - other;
  ASSERT_EQ(Change({}, AddressOf(leader) + "," + AddressOf(other)), OkStatus());
  members_[leader].reset();
  members_[other].reset();
  const auto again = Connect(stays);
  ASSERT_EQ(ErrorOf(again->Create("/after")), ZError::kOk);
  ASSERT_EQ(ErrorOf(again->Exists("/before")), ZError::kOk);
  ASSERT_EQ(ErrorOf(again->Exists("/with-three")), ZError::kOk);
  ExpectMembers(std::to_string(stays + 1) + " voter");
}

TEST_F(CoordinatorTest, AMemberThatLostItsFolderComesBackAsAnotherOneAndVotes) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader(), lost = (leader + 1) % 3, third = (leader + 2) % 3;
  const auto client = Connect(leader);
  ASSERT_EQ(ErrorOf(client->Create("/a", "data")), ZError::kOk);
  ExpectMembers("1 voter, 2 voter, 3 voter");
  const auto ids = [&](size_t at) {
    std::set<uint64_t> found;
    const auto reply = ChangeMembers(at, {}, {});
    if (!reply.ok()) return found;
    for (const auto member : (*reply)->getMembers()) found.insert(member.getId());
    return found;
  };
  const std::set<uint64_t> before = ids(leader);
  members_[lost].reset();
  std::filesystem::remove_all(FolderOf(lost));
  ASSERT_NO_FATAL_FAILURE(Start(lost));
  EXPECT_TRUE(Eventually([&] { return ids(Leader()) != before && Members() == "1 voter, 2 voter, 3 voter"; })) << Members();
  std::vector<uint64_t> stayed;
  std::ranges::set_intersection(before, ids(Leader()), std::back_inserter(stayed));
  EXPECT_EQ(stayed.size(), 2u) << "the old identity is gone";
  // Its vote counts, and it has everything.
  members_[third].reset();
  const auto again = Connect(lost);
  ASSERT_EQ(ErrorOf(again->Create("/b")), ZError::kOk);
  EXPECT_EQ(ErrorOf(again->Exists("/a")), ZError::kOk);
}

TEST_F(CoordinatorTest, SaysWhyMembersCannotBeChangedSo) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  ExpectMembers("1 voter, 2 voter, 3 voter");
  const Status unknown = Change({}, "10.1.2.3:2888");
  EXPECT_EQ(unknown.code(), Code::kNotFound);
  EXPECT_NE(unknown.message().find(AddressOf(2)), std::string::npos) << unknown;
  auto stranger = Coordinator::Start(ConfigOf(3, ""));
  ASSERT_TRUE(stranger.ok()) << stranger.status();
  const Status another = Change(AddressOf(3), {});
  EXPECT_EQ(another.code(), Code::kFailedPrecondition);
  EXPECT_NE(another.message().find("belongs to another group"), std::string::npos) << another;
  const size_t silent = (Leader() + 1) % 3;
  members_[silent].reset();
  std::string expected = "1 voter, 2 voter, 3 voter";
  expected.replace(expected.find(std::to_string(silent + 1)) + 2, 5, "silent");
  ExpectMembers(expected);
  const size_t other = members_[0] && !members_[0]->leads() ? 0 : members_[1] && !members_[1]->leads() ? 1 : 2;
  const Status majority = Change({}, AddressOf(other));
  EXPECT_EQ(majority.code(), Code::kFailedPrecondition);
  EXPECT_NE(majority.message().find("majority"), std::string::npos) << majority;
}

TEST_F(CoordinatorTest, RefusesToStartWithAnOldCopyOfItsFolder) {
  const auto copy = [&](size_t member, const std::string& name) {
    members_[member].reset();
    std::filesystem::copy(FolderOf(member), folder_.path() + name, std::filesystem::copy_options::recursive);
  };
  // Without the third the group does not begin.
  members_.resize(3);
  for (const size_t member : {0, 1}) ASSERT_NO_FATAL_FAILURE(Start(member));
  for (const size_t member : {0, 1}) copy(member, "/first" + std::to_string(member));
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader(), follower = leader == 0 ? 1 : 0;
  const auto client = Connect(leader);
  ASSERT_EQ(ErrorOf(client->Create("/a")), ZError::kOk);
  copy(follower, "/later");
  ASSERT_NO_FATAL_FAILURE(Start(follower));
  ASSERT_EQ(ErrorOf(client->Create("/b")), ZError::kOk);
  const auto reader = Connect(follower);
  ASSERT_EQ(ErrorOf(reader->Sync()), ZError::kOk);
  ExpectMembers("1 voter, 2 voter, 3 voter");
  members_[follower].reset();
  for (const std::string& old : {"/first" + std::to_string(follower), std::string("/later")}) {
    std::filesystem::remove_all(FolderOf(follower));
    std::filesystem::rename(folder_.path() + old, FolderOf(follower));
    const Status started = Coordinator::Start(ConfigOf(follower, AddressesOf(3))).status();
    EXPECT_EQ(started.code(), Code::kFailedPrecondition) << old;
    EXPECT_NE(started.message().find("old copy"), std::string::npos) << started;
  }
}

TEST_F(CoordinatorTest, WhatIsDamagedInAFolderComesAgainFromTheOthers) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader(), damaged = (leader + 1) % 3, third = (leader + 2) % 3;
  const auto client = Connect(leader);
  const std::string data(100'000, 'x');
  for (int i = 0; i < 15; ++i) ASSERT_EQ(ErrorOf(client->Create("/n" + std::to_string(i), data)), ZError::kOk);
  const std::string snapshots = FolderOf(damaged) + "/snapshots";
  ASSERT_TRUE(Eventually([&] { return !storage::Disk::Posix().List(snapshots)->empty(); }));
  const auto overwrite = [&](const std::string& folder) {
    std::string largest;
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
      const std::string path = file.path();
      if (path.ends_with("meta") || path.ends_with(".spare")) continue;
      if (largest.empty() || file.file_size() > std::filesystem::file_size(largest)) largest = path;
    }
    const auto file = storage::Disk::Posix().Open(largest, storage::OpenMode::kReadWrite);
    ASSERT_TRUE(file.ok()) << file.status();
    std::array<std::byte, 1> held{};
    ASSERT_EQ(storage::ReadExactly(**file, 50'000, held), OkStatus());
    ASSERT_NE(held[0], std::byte{0}) << largest << " has nothing there to be damaged";
    ASSERT_EQ((*file)->WriteAt(50'000, std::as_bytes(std::span("damage"))), OkStatus());
  };
  for (const char* what : {"/log", "/snapshots"}) {
    members_[damaged].reset();
    overwrite(FolderOf(damaged) + what);
    ASSERT_NO_FATAL_FAILURE(Start(damaged));
    EXPECT_TRUE(Eventually([&] { return !std::filesystem::exists(FolderOf(damaged) + "/damaged"); })) << what;
  }
  members_[third].reset();
  const auto again = Connect(damaged);
  ASSERT_EQ(ErrorOf(again->Create("/after")), ZError::kOk) << "it votes again";
  EXPECT_EQ(ErrorOf(again->Exists("/n0")), ZError::kOk);
  EXPECT_EQ(ErrorOf(again->Exists("/n14")), ZError::kOk);
}

TEST_F(CoordinatorTest, ABackupOfARunningGroupBeginsANewOneThatTheOldMembersCannotJoin) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const auto client = Connect((Leader() + 1) % 3);
  ASSERT_EQ(ErrorOf(client->Create("/kept", "data")), ZError::kOk);
  storage::Disk& disk = storage::Disk::Posix();
  const std::string file = folder_.path() + "/backup";
  {
    LoopThread loop("admin");
    rpc::Client calls(loop, {});
    const auto taken = FetchBackup(calls, *net::ParseEndpoint(AddressOf(0)), {}, disk, file);
    ASSERT_TRUE(taken.ok()) << taken.status();
    EXPECT_EQ(FetchBackup(calls, *net::ParseEndpoint(AddressOf(0)), {}, disk, file).status().code(), Code::kAlreadyExists);
  }
  ASSERT_EQ(ErrorOf(client->Create("/later")), ZError::kOk);
  const int64_t seen = client->zxid();
  EXPECT_EQ(RestoreFolder(disk, file, FolderOf(0)).status().code(), Code::kFailedPrecondition) << "somebody's folder";
  const auto restored = RestoreFolder(disk, file, FolderOf(3));
  ASSERT_TRUE(restored.ok()) << restored.status();
  members_[0].reset();
  ASSERT_NO_FATAL_FAILURE(Start(3, ""));
  const auto again = Connect(3);
  EXPECT_EQ(ErrorOf(again->Exists("/kept")), ZError::kOk);
  EXPECT_EQ(ErrorOf(again->Exists("/later")), ZError::kNoNode);
  ASSERT_EQ(ErrorOf(again->Create("/new")), ZError::kOk);
  EXPECT_GT(again->zxid(), seen) << "clients of the old group can go on, and epochs of locks";
  EXPECT_EQ(client->Connect(members_[3]->client_endpoint(), 10'000, client->session(), client->password()).code(),
            Code::kFailedPrecondition)
      << "it is told that its session has expired";
  const Status old = ChangeMembers(3, AddressOf(1), {}).status();
  EXPECT_NE(old.message().find("belongs to another group"), std::string::npos) << old;

  const auto damaged = disk.Open(file, storage::OpenMode::kReadWrite);
  ASSERT_TRUE(damaged.ok()) << damaged.status();
  ASSERT_EQ((*damaged)->WriteAt(100, std::as_bytes(std::span("damage"))), OkStatus());
  EXPECT_EQ(RestoreFolder(disk, file, FolderOf(4)).status().code(), Code::kCorruption);
  EXPECT_FALSE(std::filesystem::exists(FolderOf(4))) << "nothing was begun";
}

TEST_F(CoordinatorTest, WhoDoesNotKnowTheSecretCannotJoinManageOrCopyTheGroup) {
  secret_ = "of this group";
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  ExpectMembers("1 voter, 2 voter, 3 voter");
  EXPECT_EQ(ChangeMembers(Leader(), {}, "1").status().code(), Code::kPermissionDenied);
  LoopThread loop("admin");
  rpc::Client calls(loop, {});
  const net::Endpoint peer = *net::ParseEndpoint(AddressOf(0));
  storage::Disk& disk = storage::Disk::Posix();
  const std::string file = folder_.path() + "/backup";
  EXPECT_EQ(FetchBackup(calls, peer, "guessed", disk, file).status().code(), Code::kPermissionDenied);
  EXPECT_TRUE(FetchBackup(calls, peer, secret_, disk, file).ok());
  secret_ = "of another group";
  ASSERT_NO_FATAL_FAILURE(Start(3, AddressOf(0) + "," + AddressOf(3)));
  const auto greeted = calls.CallBlocking(peer, kGreet, [](wire::GreetRequest::Builder) {});
  EXPECT_EQ(greeted.status().code(), Code::kPermissionDenied);
}

TEST_F(CoordinatorTest, AForkedChildDoesNotKeepAClosedLogLocked) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  ASSERT_EQ(ErrorOf(Connect(0)->Create("/kept")), ZError::kOk);
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) ::_exit(::pause());
  members_.clear();
  const Status reopened = BackUpFolder(storage::Disk::Posix(), FolderOf(0), folder_.path() + "/backup").status();
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  EXPECT_TRUE(reopened.ok()) << reopened;
}

TEST_F(CoordinatorTest, WhatOneMemberHasIsEnoughForANewGroupWhenTheOthersAreLost) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t survivor = (Leader() + 1) % 3;
  const auto client = Connect(survivor);
  ASSERT_EQ(ErrorOf(client->Create("/kept", "data")), ZError::kOk);
  ASSERT_EQ(ErrorOf(client->Sync()), ZError::kOk) << "the survivor has it";
  storage::Disk& disk = storage::Disk::Posix();
  const std::string file = folder_.path() + "/backup";
  EXPECT_EQ(BackUpFolder(disk, FolderOf(survivor), file).status().code(), Code::kAlreadyExists) << "it runs";
  EXPECT_EQ(BackUpFolder(disk, folder_.path(), file).status().code(), Code::kNotFound) << "nobody's folder";
  members_.clear();

  const auto taken = BackUpFolder(disk, FolderOf(survivor), file);
  ASSERT_TRUE(taken.ok()) << taken.status();
  EXPECT_EQ(BackUpFolder(disk, FolderOf(survivor), file).status().code(), Code::kAlreadyExists);
  const auto restored = RestoreFolder(disk, file, FolderOf(3));
  ASSERT_TRUE(restored.ok()) << restored.status();
  EXPECT_EQ(*restored, *taken);
  ASSERT_NO_FATAL_FAILURE(Start(3, ""));
  const auto again = Connect(3);
  EXPECT_EQ(ErrorOf(again->Exists("/kept")), ZError::kOk);
  ASSERT_EQ(ErrorOf(again->Create("/new")), ZError::kOk);
}

TEST_F(CoordinatorTest, ZooKeepersReconfigExchangesServersAtAnyOfThem) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  ExpectMembers("1 voter, 2 voter, 3 voter");
  const size_t leader = Leader(), follower = (leader + 1) % 3, leaving = (leader + 2) % 3;
  ASSERT_NO_FATAL_FAILURE(Start(3, AddressOf(0) + "," + AddressOf(3)));
  const auto admin = Connect(follower);
  const auto reconfig = [&](const std::string& joining, const std::string& leaves, int64_t version) {
    return admin->Ask(OpCode::kReconfig, [&](JuteWriter& out) {
      out.Text(joining);
      out.Text(leaves);
      out.Null();
      out.Long(version);
    });
  };
  // As Curator does, to follow the members.
  const auto follower_of_members = Connect(leader);
  ASSERT_EQ(ErrorOf(follower_of_members->Ask(OpCode::kGetData,
                                             [](JuteWriter& out) {
                                               out.Text(kConfigPath);
                                               out.Bool(true);
                                             })),
            ZError::kOk);
  const std::string fourth = "server.9=" + AddressOf(3) + ":3888:participant;2181", third = std::to_string(leaving + 1);
  EXPECT_EQ(ErrorOf(reconfig(fourth, third, -1)), ZError::kNoAuth);
  ASSERT_EQ(ErrorOf(admin->Ask(OpCode::kAuth,
                               [](JuteWriter& out) {
                                 out.Int(0);
                                 out.Text("digest");
                                 out.Text("super:test");
                               })),
            ZError::kOk);
  EXPECT_EQ(ErrorOf(reconfig(fourth, third, 999)), ZError::kBadVersion);
  const auto changed = reconfig(fourth, third, -1);
  ASSERT_EQ(ErrorOf(changed), ZError::kOk);
  const std::string text(JuteReader(changed->body).Text().value_or(""));
  EXPECT_NE(text.find("server.9=" + AddressOf(3) + ":3888:participant;"), std::string::npos) << text;
  EXPECT_EQ(text.find("server." + third + "="), std::string::npos) << text;
  EXPECT_NE(text.find("\nversion="), std::string::npos) << text;
  const auto event = follower_of_members->Next();
  ASSERT_TRUE(event.ok()) << event.status();
  EXPECT_EQ(event->xid, kEventXid);
  EXPECT_NE(event->body.find(kConfigPath), std::string::npos);
}

}  // namespace
}  // namespace tusk::coordination
