// How a server passes its clients' changes on, to a leader that the test plays; and how a leader takes them.
#include "coordination/server/leader_forwarder.h"

#include <gtest/gtest.h>

#include "tests/harness/eventually.h"
#include "tests/harness/temporary_folder.h"
#include "tests/integration/coordination/group_member.h"

namespace tusk::coordination {
namespace {

constexpr uint64_t kFirstClient = 7, kSecondClient = 8;

class LeaderForwarderTest : public ::testing::Test {
 protected:
  LeaderForwarderTest() : leader_loop_("leader"), leader_(leader_loop_, {}), member_(1, folder_.path(), 0) {
    leader_.Handle(kSubmit, [this](const rpc::CallContext&, wire::SubmitRequest::Reader request, wire::SubmitReply::Builder) {
      return Take(request);
    });
    EXPECT_EQ(leader_.Start({"127.0.0.1", 0}), OkStatus());
    raft::Configuration members;
    members.voters = {1, 2};
    members.addresses = {{1, "127.0.0.1:1"}, {2, "127.0.0.1:" + std::to_string(leader_.port())}};
    EXPECT_EQ(member_.Start(members), OkStatus());
    member_.On([this](Group& group, test::NumberList&) {
      link_ = std::make_unique<LeaderForwarder>(
          member_.loop(), group, member_.client(), 1,
          LeaderForwarder::Callbacks{.lost = [this](uint64_t client) { lost_.push_back(client); },
                                     .time = [] { return Clock::System().WallMillis(); }});
      return true;
    });
  }
  ~LeaderForwarderTest() override {
    member_.loop().RunBlocking(link_->Stop());
    leader_.Stop();
  }

  // The first call fails, when the test says so.
  Task<Status> Take(wire::SubmitRequest::Reader request) {
    Command command;
    for (const capnp::Data::Reader bytes : request.getCommands()) {
      EXPECT_TRUE(Decode({reinterpret_cast<const char*>(bytes.begin()), bytes.size()}, &command));
      taken_.push_back(command.request);
    }
    if (++calls_ > 1) co_return OkStatus();
    while (!fail_) TUSK_CO_TRY(co_await SleepFor(std::chrono::milliseconds(1)));
    co_return Unavailable("the connection broke");
  }
  void Submit(uint64_t client) {
    Command command;
    command.kind = CommandKind::kCloseSession;
    command.request = client;
    member_.On([&](Group&, test::NumberList&) {
      link_->Submit(command);
      return true;
    });
  }
  // Waits as a follower that hears its leader.
  bool AwaitCalls(int calls) {
    return testing::Eventually([&] {
      member_.On([](Group& group, test::NumberList&) {
        raft::Message heartbeat;
        heartbeat.from = 2;
        heartbeat.to = 1;
        heartbeat.term = 9;
        heartbeat.index = 1;
        group.Deliver(heartbeat);
        return true;
      });
      return calls_ >= calls;
    });
  }

  testing::TemporaryFolder folder_;
  std::vector<uint64_t> taken_, lost_;  // of whom
  std::atomic<int> calls_{0};
  std::atomic<bool> fail_{false};
  LoopThread leader_loop_;
  rpc::Server leader_;
  test::Member member_;
  std::unique_ptr<LeaderForwarder> link_;
};

TEST_F(LeaderForwarderTest, SendsNothingOfAClientBehindAChangeThatWasLost) {
  ASSERT_TRUE(AwaitCalls(0));
  Submit(kFirstClient);
  ASSERT_TRUE(AwaitCalls(1));
  Submit(kFirstClient);  // waits for the first call to end
  Submit(kSecondClient);
  fail_ = true;
  ASSERT_TRUE(AwaitCalls(2));
  EXPECT_EQ(taken_, (std::vector<uint64_t>{kFirstClient, kSecondClient}));
  EXPECT_EQ(member_.On([this](Group&, test::NumberList&) { return lost_; }), std::vector<uint64_t>{kFirstClient});
}

// A leader whose only peer never says that it has anything, so that nothing is committed.
TEST(LeaderLinkOfALeader, TellsTheSenderWhenThereIsNoRoomForAChange) {
  testing::TemporaryFolder folder;
  test::Member leader(1, folder.path(), 0);
  leader.raft = {.election_min = 60'000, .max_uncommitted_bytes = 1};
  ASSERT_EQ(leader.Start({}), OkStatus());
  leader.On([](Group& group, test::NumberList&) {
    group.Bootstrap({{1, 2}, {}, {}});
    return true;
  });
  ASSERT_TRUE(testing::Eventually([&] {
    return leader.On([](Group& group, test::NumberList&) {
      for (const auto kind : {raft::MessageKind::kPreVoteReply, raft::MessageKind::kVoteReply}) {
        raft::Message vote;
        vote.kind = kind;
        vote.from = 2;
        vote.to = 1;
        vote.term = group.term() + (kind == raft::MessageKind::kPreVoteReply ? 1 : 0);
        vote.granted = true;
        group.Deliver(vote);
      }
      return group.leads();
    });
  }));
  std::optional<LeaderForwarder> link;
  leader.On([&](Group& group, test::NumberList&) {
    link.emplace(leader.loop(), group, leader.client(), 1,
                 LeaderForwarder::Callbacks{.lost = [](uint64_t) {}, .time = [] { return Clock::System().WallMillis(); }});
    return true;
  });
  rpc::Server server(leader.loop(), {});
  link->Serve(server);
  ASSERT_EQ(server.Start({"127.0.0.1", 0}), OkStatus());
  Command command;
  command.kind = CommandKind::kCloseSession;
  ByteWriter bytes;
  Encode(command, &bytes);
  const auto sent =
      leader.client().CallBlocking({"127.0.0.1", server.port()}, kSubmit, [&](wire::SubmitRequest::Builder request) {
        request.setCluster(1);
        request.initCommands(1).set(0, {reinterpret_cast<const kj::byte*>(bytes.view().data()), bytes.view().size()});
      });
  EXPECT_EQ(sent.status().code(), Code::kResourceExhausted) << sent.status();
  server.Stop();
  leader.loop().RunBlocking(link->Stop());
}

}  // namespace
}  // namespace tusk::coordination
