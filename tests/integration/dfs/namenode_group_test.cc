// Three NameNodes in one process, each asked directly, without a client that would look for the leader.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <thread>

#include "common/base/login_name.h"
#include "common/rpc/client.h"
#include "dfs/namenode/namenode.h"
#include "dfs/protocol/methods.h"
#include "dfs/protocol/settings.h"
#include "tests/harness/eventually.h"
#include "tests/harness/loopback.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::dfs {
namespace {

using testing::Eventually;

class NameNodeGroup : public ::testing::Test {
 protected:
  static constexpr size_t kMembers = 3;
  static constexpr rpc::CallOptions kOnce{.deadline = std::chrono::seconds(20), .retry = false};

  ~NameNodeGroup() override {
    for (auto& member : members_) member.reset();
    client_.Stop();
    loop_.Stop();
  }

  static net::Endpoint AddressOf(size_t member) { return {testing::LoopbackHost(40 + member), 8020}; }
  std::string DirectoryOf(size_t member) const { return folder_.path() + "/namenode" + std::to_string(member); }

  void StartMember(size_t member, size_t listed = kMembers) {
    std::string all;
    for (size_t i = 0; i < listed; ++i) all += (i == 0 ? "" : ",") + AddressOf(i).ToString();
    auto config = config::Config::Defaults({kDfsSettings});
    const std::vector<std::pair<std::string, std::string>> settings = {{"dfs.namenode_address", all},
                                                                       {"dfs.namenode_own_address", AddressOf(member).ToString()},
                                                                       {"dfs.namenode_http_address", "127.0.0.1:0"},
                                                                       {"dfs.namenode_dir", DirectoryOf(member)},
                                                                       {"dfs.namenode_log_segment", "64k"}};
    for (const auto& [name, value] : settings) ASSERT_TRUE(config.Set(name, value).ok()) << name;
    auto started = NameNode::Start(config);
    ASSERT_TRUE(started.ok()) << started.status();
    members_.at(member) = std::move(*started);
  }
  void StartAll() {
    {
      std::vector<std::jthread> starting;
      starting.reserve(kMembers);
      for (size_t i = 0; i < kMembers; ++i) starting.emplace_back([this, i] { StartMember(i); });
    }
    for (size_t i = 0; i < kMembers; ++i) ASSERT_NO_FATAL_FAILURE(AwaitReady(i));
  }
  void AwaitReady(size_t member) {
    ASSERT_NE(members_.at(member), nullptr);
    ASSERT_TRUE(Eventually([&] { return members_.at(member)->ready().ok(); }, std::chrono::seconds(60)))
        << members_.at(member)->ready();
  }
  size_t Leader() {
    size_t leader = 0;
    EXPECT_TRUE(Eventually([&] {
      for (leader = 0; leader < kMembers; ++leader) {
        if (members_.at(leader) && members_.at(leader)->is_active()) return true;
      }
      return false;
    }));
    return leader % kMembers;
  }
  size_t Standby() { return (Leader() + 1) % kMembers; }

  // Asks one member, once.
  template <class Method, class Fill>
  auto Ask(size_t member, const Method& method, uint64_t sequence, const Fill& fill) {
    const auto with_caller = [&](auto request) {
      auto caller = request.initCaller();
      caller.setUser(LoginName());
      caller.setClientHigh(5);
      caller.setSequence(sequence);
      fill(request);
    };
    return client_.CallBlocking(AddressOf(member), method, with_caller, kOnce);
  }
  // Repeats a request while leaders change, which they may do at any time on a busy machine.
  static Status Settle(const std::function<Status()>& request) {
    Status status;
    Eventually([&] {
      status = request();
      return status.code() != Code::kNotLeader && status.code() != Code::kUnavailable;
    });
    return status;
  }
  Status MkdirAt(size_t member, const std::string& path, uint64_t sequence) {
    const auto fill = [&](auto request) {
      request.setPath(path);
      request.setParents(true);
    };
    return Ask(member, kMkdirs, sequence, fill).status();
  }
  Status Mkdir(const std::string& path) {
    const uint64_t sequence = ++sequence_;
    return Settle([&] { return MkdirAt(Leader(), path, sequence); });
  }
  Status StatAt(size_t member, const std::string& path) {
    return Ask(member, kStat, 0, [&](auto request) { request.setPath(path); }).status();
  }
  Status Stat(size_t member, const std::string& path) {
    return Settle([&] { return StatAt(member, path); });
  }
  // Makes the leader drop the beginning of its log.
  void FillAndCompactLog(const std::string& directory) {
    const auto first_segment = [&] {
      std::string first = "~";
      for (const auto& file : std::filesystem::directory_iterator(DirectoryOf(Leader()) + "/log")) {
        if (file.path().extension() == ".seg") first = std::min(first, file.path().filename().string());
      }
      return first;
    };
    const std::string before = first_segment();
    for (int i = 0; i < 150; ++i)
      ASSERT_TRUE(Mkdir(directory + "/" + std::to_string(i) + "/" + std::string(250, 'a') + "/" + std::string(250, 'b') + "/" +
                        std::string(250, 'c'))
                      .ok());
    int images = 0;
    ASSERT_TRUE(Eventually([&] {
      EXPECT_TRUE(Mkdir(directory + "/image" + std::to_string(images++)).ok());
      return Ask(Leader(), kSaveNamespace, 0, [](auto) {}).ok() && first_segment() != before;
    })) << "the log still begins with "
        << before;
  }
  bool HasImage(size_t member) const {
    const std::string images = DirectoryOf(member) + "/image";
    return std::filesystem::exists(images) && !std::filesystem::is_empty(images);
  }

  testing::TemporaryFolder folder_;
  LoopThread loop_{"test"};
  rpc::Client client_{loop_, {}};
  std::array<std::unique_ptr<NameNode>, kMembers> members_;
  uint64_t sequence_ = 0;
};

TEST_F(NameNodeGroup, EveryMemberReadsWhatWasAcknowledgedAndOnlyTheLeaderChangesIt) {
  ASSERT_NO_FATAL_FAILURE(StartAll());
  for (const auto& member : members_) EXPECT_EQ(member->cluster_id(), members_[0]->cluster_id());
  for (size_t i = 0; i < 60; ++i) {
    const std::string path = "/d" + std::to_string(i);
    ASSERT_TRUE(Mkdir(path).ok());
    const Status read = Stat(i % kMembers, path);
    ASSERT_TRUE(read.ok()) << read;
  }
  EXPECT_TRUE(Eventually([&] {
    const Status refused = MkdirAt(Standby(), "/refused", 0);
    return refused.code() == Code::kNotLeader && refused.message().find(AddressOf(Leader()).ToString()) != std::string::npos;
  }));
}

TEST_F(NameNodeGroup, AnswersSettingsAndSafeModeOutliveTheLeader) {
  ASSERT_NO_FATAL_FAILURE(StartAll());
  ASSERT_TRUE(Mkdir("/a").ok());
  const uint64_t sequence = ++sequence_;
  const auto rename = [&] {
    const auto fill = [](auto request) {
      request.setFrom("/a");
      request.setTo("/b");
    };
    return Ask(Leader(), kRename, sequence, fill).status();
  };
  const auto set_limit = [](auto request) {
    request.setAction(wire::SettingsRequest::Action::SET);
    request.setName("dfs.max_component_length");
    request.setValue("10");
  };
  const auto order_safe_mode = [&](wire::SafeModeRequest::Action action) {
    return Settle([&] { return Ask(Leader(), kSafeMode, 0, [&](auto request) { request.setAction(action); }).status(); });
  };
  ASSERT_TRUE(Settle(rename).ok());
  ASSERT_TRUE(Settle([&] { return Ask(Leader(), kSettings, 0, set_limit).status(); }).ok());
  ASSERT_TRUE(order_safe_mode(wire::SafeModeRequest::Action::ENTER).ok());

  const uint64_t epoch = members_.at(Leader())->epoch();
  members_.at(Leader()).reset();
  EXPECT_GT(members_.at(Leader())->epoch(), epoch);
  EXPECT_TRUE(Settle(rename).ok());
  EXPECT_EQ(Mkdir("/c").code(), Code::kSafeMode);
  ASSERT_TRUE(order_safe_mode(wire::SafeModeRequest::Action::LEAVE).ok());
  EXPECT_TRUE(Mkdir("/c").ok());
  EXPECT_TRUE(
      Eventually([&] { return Mkdir("/longer_than_ten_" + std::to_string(sequence_)).code() == Code::kInvalidArgument; }));
}

TEST_F(NameNodeGroup, ALeaderWithoutAMajorityNeitherReadsNorRefusesFromItsOwnState) {
  ASSERT_NO_FATAL_FAILURE(StartAll());
  ASSERT_TRUE(Mkdir("/a").ok());
  const size_t leader = Leader();
  for (size_t i = 0; i < kMembers; ++i) {
    if (i != leader) members_.at(i).reset();
  }
  const auto append_to_nothing = [](auto request) { request.setPath("/nothing"); };
  EXPECT_EQ(Ask(leader, kAppend, ++sequence_, append_to_nothing).status().code(), Code::kNotLeader);
  EXPECT_EQ(StatAt(leader, "/a").code(), Code::kNotLeader);
}

TEST_F(NameNodeGroup, AMemberThatIsBehindTheLogGetsAnImageAndCanLead) {
  ASSERT_NO_FATAL_FAILURE(StartAll());
  ASSERT_TRUE(Mkdir("/early").ok());
  const size_t late = Standby();
  members_.at(late).reset();
  ASSERT_NO_FATAL_FAILURE(FillAndCompactLog("/missed"));
  ASSERT_NO_FATAL_FAILURE(StartMember(late));
  ASSERT_NO_FATAL_FAILURE(AwaitReady(late));
  EXPECT_TRUE(HasImage(late));
  EXPECT_TRUE(Stat(late, "/missed/149").ok());

  // With one other member stopped and the last one behind, only this member can be elected.
  members_.at(late).reset();
  ASSERT_NO_FATAL_FAILURE(StartMember(late));
  ASSERT_NO_FATAL_FAILURE(AwaitReady(late));
  const size_t behind = (late + 1) % kMembers;
  members_.at(behind).reset();
  ASSERT_TRUE(Mkdir("/late").ok());
  members_.at((late + 2) % kMembers).reset();
  ASSERT_NO_FATAL_FAILURE(StartMember(behind));
  EXPECT_TRUE(Mkdir("/missed/0/more").ok());
  for (const char* path : {"/early", "/missed/149", "/late"}) EXPECT_TRUE(Stat(behind, path).ok()) << path;
}

TEST_F(NameNodeGroup, OneNameNodeGrowsToThreeAndAWipedMemberIsFilledAgain) {
  ASSERT_NO_FATAL_FAILURE(StartMember(0, 1));
  const uint64_t cluster = members_[0]->cluster_id();
  ASSERT_NO_FATAL_FAILURE(FillAndCompactLog("/alone"));
  members_[0].reset();
  ASSERT_NO_FATAL_FAILURE(StartAll());
  for (size_t i = 0; i < kMembers; ++i) {
    EXPECT_EQ(members_.at(i)->cluster_id(), cluster);
    EXPECT_TRUE(Stat(i, "/alone/149").ok());
  }
  members_[0].reset();
  std::filesystem::remove_all(DirectoryOf(0));
  ASSERT_TRUE(Mkdir("/without_the_first").ok());
  ASSERT_NO_FATAL_FAILURE(StartMember(0));
  ASSERT_NO_FATAL_FAILURE(AwaitReady(0));
  EXPECT_TRUE(Stat(0, "/alone/149").ok());
  EXPECT_TRUE(Stat(0, "/without_the_first").ok());
}

}  // namespace
}  // namespace tusk::dfs
