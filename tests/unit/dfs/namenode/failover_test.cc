// Two cores on one log: what a standby knows, and what holds when it takes over.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <utility>

#include "dfs/namenode/ops/operation.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using namespace std::chrono_literals;

class Failover : public CoreFixture {
 protected:
  Failover() {
    replicated_log->peers = {"10.0.1.2:8020"};
    StartOther();
  }
  ~Failover() override {
    other->Stop();
    Poll();
  }

  void StartOther() {
    other.reset();
    other_replication = std::make_unique<LocalReplication>(context, *log);
    other_replication->peers = replicated_log->peers;
    other = std::make_unique<Core>(context, clock, options, OpenState(), *other_replication);
    ASSERT_TRUE(other_replication->StartAsStandby(*other).ok());
  }
  // From now on the fixture's requests go to the other member.
  void SwitchMembers() {
    std::swap(core, other);
    std::swap(replicated_log, other_replication);
  }
  void FailOver() {
    core->StepDown();
    Poll();
    SwitchMembers();
    ASSERT_TRUE(replicated_log->Elect(++options.epoch).ok());
    Poll();
  }
  void LetOtherFollow() { ASSERT_TRUE(other_replication->Follow().ok()); }

  Status OrderSafeMode(wire::SafeModeRequest::Action action) {
    return Call<kSafeMode>([&](auto request) { request.setAction(action); });
  }
  Status RenameOnce(const std::string& from, const std::string& to, bool repeat) {
    return Call<kRename>([&](auto request) {
      FillCaller(request.initCaller(), client, repeat);
      request.setFrom(from);
      request.setTo(to);
    });
  }
  Status PublishAs(const std::string& job, uint64_t epoch, const std::string& directory) {
    return Call<kPublish>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setJob(job);
      request.setEpoch(epoch);
      request.setDirectory(directory);
    });
  }

  std::unique_ptr<LocalReplication> other_replication;
  std::unique_ptr<Core> other;
};

TEST_F(Failover, BothMembersHaveTheSameStateAfterEachTerm) {
  AddNodes(3);
  WriteFile("/data/file", {100, 50});
  for (int term = 0; term < 6; ++term) {
    const std::string directory = "/term" + std::to_string(term);
    ASSERT_TRUE(Mkdir(directory + "/a/b").ok());
    ASSERT_TRUE(CreateFile(directory + "/open", client).ok());
    EXPECT_EQ(RenamePath("/nothing", "/else").code(), Code::kNotFound);
    ASSERT_TRUE(*DeletePath(directory + "/a"));
    // Only one of the two flushes, which must not show in the state.
    core->state->store().FlushAndWait();
    LetOtherFollow();
    ASSERT_EQ(other->state->Digest(), core->state->Digest()) << "term " << term;
    EXPECT_EQ(other->leases.files(), core->leases.files());
    clock.Advance(4min);
    FailOver();
    ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::LEAVE).ok());
  }
}

TEST_F(Failover, AStandbyRefusesChangesAndProposesNothing) {
  ASSERT_TRUE(CreateFile("/open", client).ok());
  for (int i = 0; i < 3000; ++i) ASSERT_TRUE(Mkdir("/large/" + std::to_string(i)).ok());
  ASSERT_TRUE(*DeletePath("/large"));
  ASSERT_GT(core->reclaimer.roots(), 0u);
  LetOtherFollow();
  SwitchMembers();
  const auto last = log->last_index();
  EXPECT_EQ(Mkdir("/refused").code(), Code::kNotLeader);
  Advance(options.lease_hard_limit + 2s);
  EXPECT_FALSE(Reclaim());
  EXPECT_EQ(log->last_index(), last);
  EXPECT_TRUE(StatPath("/open").ok());
}

TEST_F(Failover, TheNewLeaderReclaimsWhatTheOldOneHasLeft) {
  for (int i = 0; i < 3000; ++i) ASSERT_TRUE(Mkdir("/large/" + std::to_string(i)).ok());
  ASSERT_TRUE(*DeletePath("/large"));
  ASSERT_GT(core->state->meta().directories, 1u);
  FailOver();
  EXPECT_EQ(other->reclaimer.roots(), 0u);
  while (Reclaim()) {
  }
  EXPECT_EQ(core->state->meta().directories, 1u);
}

TEST_F(Failover, WritersGetAFreshLeasePeriod) {
  const InodeId inode = *CreateFile("/open", client);
  LetOtherFollow();
  // The writer renews its lease with the leader only, while the standby runs too.
  for (auto left = 2 * options.lease_hard_limit; left > 0ms; left -= 2s) {
    clock.Advance(2s);
    core->leases.Renew({client.high, client.low}, clock.Now());
    other->Tick();
  }
  FailOver();
  Advance(options.lease_hard_limit - 1s);
  EXPECT_TRUE(FindLease(core->state->view(), inode).has_value());
  Advance(2s);
  EXPECT_FALSE(FindLease(core->state->view(), inode).has_value());
}

TEST_F(Failover, ARepeatedChangeGetsTheFirstAnswerFromTheNewLeader) {
  ASSERT_TRUE(Mkdir("/a").ok());
  ASSERT_TRUE(RenameOnce("/a", "/b", false).ok());
  FailOver();
  TestClient another{8, 1, {}};
  ASSERT_TRUE(CreateFile("/a", another).ok());
  EXPECT_TRUE(RenameOnce("/a", "/b", true).ok());
  EXPECT_TRUE(StatPath("/a").ok()) << "the rename was carried out twice";
}

TEST_F(Failover, ALeaderWhoseClockIsAnHourAheadStillKnowsTheAnswers) {
  ASSERT_TRUE(Mkdir("/a").ok());
  ASSERT_TRUE(RenameOnce("/a", "/b", false).ok());
  clock.Advance(1h);
  FailOver();
  TestClient another{8, 1, {}};
  ASSERT_TRUE(CreateFile("/a", another).ok());
  EXPECT_TRUE(RenameOnce("/a", "/b", true).ok());
  EXPECT_TRUE(StatPath("/a").ok()) << "the rename was carried out twice";
  clock.Advance(11min);
  ASSERT_TRUE(CreateFile("/c", another).ok());
  EXPECT_EQ(core->state->kept_answers(), 1u) << "old answers are never forgotten";
}

TEST_F(Failover, AChangeUnderWayHasAnUnknownOutcomeAndIsCarriedOutOnce) {
  ASSERT_TRUE(Mkdir("/a").ok());
  capnp::MallocMessageBuilder request, reply;
  auto rename = request.initRoot<wire::RenameRequest>();
  FillCaller(rename.initCaller(), client);
  rename.setFrom("/a");
  rename.setTo("/b");
  CallRun run;
  Spawn(Serve(*core, call, Request<kRename>(rename.asReader()), reply.initRoot<wire::RenameReply>()), &run);
  context.restart();
  while (core->proposals.waiting() == 0) ASSERT_EQ(context.poll_one(), 1u);
  FailOver();
  ASSERT_TRUE(run.done);
  EXPECT_EQ(run.status.code(), Code::kUnavailable);
  EXPECT_TRUE(RenameOnce("/a", "/b", true).ok());
  EXPECT_THAT(*Names("/"), ::testing::ElementsAre("b"));
}

TEST_F(Failover, ManualSafeModeHoldsUntilAnOperatorLeavesIt) {
  ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::ENTER).ok());
  FailOver();
  EXPECT_EQ(Mkdir("/a").code(), Code::kSafeMode);
  StartOther();
  EXPECT_TRUE(other->safe_mode.on()) << "a member that was restarted has forgotten it";
  ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::LEAVE).ok());
  FailOver();
  EXPECT_TRUE(Mkdir("/a").ok());
}

TEST_F(Failover, ARestartOfASingleNameNodeEndsManualSafeModeForLaterMembersToo) {
  ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::ENTER).ok());
  Restart(true);
  EXPECT_TRUE(Mkdir("/a").ok());
  replicated_log->peers = {"10.0.1.2:8020"};
  StartOther();
  EXPECT_FALSE(other->safe_mode.on());
}

TEST_F(Failover, AnOldOrderToLeaveDoesNotEndTheSafeModeOfAStart) {
  AddNodes(3);
  WriteFile("/file", {100});
  ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::ENTER).ok());
  ASSERT_TRUE(OrderSafeMode(wire::SafeModeRequest::Action::LEAVE).ok());
  StartOther();
  EXPECT_TRUE(other->safe_mode.on()) << "no DataNode has reported to it";
}

TEST_F(Failover, OrdersForTheBalancerHold) {
  const Status ordered = Call<kBalancer>([](auto request) {
    request.setAction(wire::BalancerRequest::Action::START);
    request.setThreshold(2.5);
    request.setBandwidth(12345);
  });
  ASSERT_TRUE(ordered.ok());
  FailOver();
  EXPECT_TRUE(core->blocks.balancer.running);
  EXPECT_EQ(core->blocks.balancer.threshold, 2.5);
  EXPECT_EQ(core->blocks.balancer.bandwidth, 12345u);
}

TEST_F(Failover, TheLeadersHostListsHold) {
  core->SetHostLists({.included = {"node1", "node2:9866"}, .excluded = {"-odd", "node2"}});
  CallRun run;
  Spawn(core->operator_state.Publish(OperatorState::kHostsPart, core->options.epoch), &run);
  Poll();
  ASSERT_TRUE(run.done && run.status.ok()) << run.status;
  FailOver();
  EXPECT_THAT(core->hosts.included, ::testing::ElementsAre("node1", "node2:9866"));
  EXPECT_THAT(core->hosts.excluded, ::testing::ElementsAre("-odd", "node2"));
}

TEST_F(Failover, AChangeOfAnEarlierTermIsUndoneAndNotAcknowledged) {
  const coordination::Term term = core->options.epoch;
  CallRun first, second;
  Spawn(core->operator_state.Publish(OperatorState::kHostsPart, term), &first);
  Poll();
  core->SetHostLists({.included = {"node1"}, .excluded = {}});
  FailOver();
  FailOver();
  Spawn(core->operator_state.Publish(OperatorState::kHostsPart, term), &second);
  Poll();
  EXPECT_EQ(second.status.code(), Code::kNotLeader);
  EXPECT_TRUE(core->hosts.included.empty());
}

TEST_F(Failover, AStandbyLeavesBlocksWithoutKnownReplicasToTheLeader) {
  AddNodes(3);
  WriteFile("/file", {100});
  LetOtherFollow();
  SwitchMembers();
  const Status located = Call<kLocations>([](auto request) {
    request.setPath("/file");
    request.setLength(100);
  });
  EXPECT_EQ(located.code(), Code::kNotLeader);
}

TEST_F(Failover, AReplacedJobTrackerCannotPublish) {
  ASSERT_TRUE(PublishAs("jobtracker:7/job_1", 3, "/first").ok());
  ASSERT_TRUE(PublishAs("jobtracker:7/", 4, "/").ok());
  FailOver();
  EXPECT_EQ(PublishAs("jobtracker:7/job_2", 3, "/second").code(), Code::kStaleEpoch);
  EXPECT_EQ(PublishAs("jobtracker:7/", 3, "/").code(), Code::kStaleEpoch);
  EXPECT_EQ(StatPath("/second").status().code(), Code::kNotFound);
  EXPECT_TRUE(PublishAs("jobtracker:8/job_2", 3, "/of_another_group").ok());
  EXPECT_TRUE(PublishAs("jobtracker:7/job_2", 4, "/second").ok());
}

TEST_F(Failover, OnlyTheSuperuserRaisesTheFenceOfJobTrackers) {
  core->options.permissions = true;
  core->options.superuser = "root";
  core->LearnGroups(client.user, {});
  EXPECT_EQ(PublishAs("jobtracker:7/", 4, "/").code(), Code::kPermissionDenied);
}

}  // namespace
}  // namespace tusk::dfs::namenode
