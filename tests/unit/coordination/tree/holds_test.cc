// Locks: fences, lock-delay, and what is remembered of those who held them.
#include "coordination/tree/history.h"
#include "coordination/tree/why.h"
#include "tests/unit/coordination/tree/tree_fixture.h"

namespace tusk::coordination {
namespace {

using Strings = std::vector<std::string>;

class HoldTest : public TreeTest {
 protected:
  static Operation Hold(std::string_view path, int64_t lock_delay_ms = -1) {
    return CreateNode(path, "", CreateMode::kEphemeral, lock_delay_ms);
  }
  static Operation FenceOf(std::string_view path, int64_t epoch) {
    return {.kind = OperationKind::kFence, .path = path, .data = {}, .acl = {}, .epoch = epoch};
  }
  ZError End(SessionId session, CloseReason reason) {
    Command command;
    command.time_ms = time_ms_;
    command.kind = CommandKind::kCloseSession;
    command.session = session;
    command.reason = reason;
    return Apply(command).error;
  }
  // As the leader does it.
  void Reap() {
    Command command;
    command.time_ms = time_ms_;
    command.kind = CommandKind::kReap;
    const Strings paths = tree_.ExpiredLockDelays(time_ms_, 100);
    for (const std::string& path : paths) command.operations.push_back(DeleteNode(path));
    Apply(command);
  }
};

TEST_F(HoldTest, AFencedChangeHappensOnlyWhileTheLockIsHeldWithThatEpoch) {
  for (const SessionId session : {5, 6}) ASSERT_EQ(OnSession(CommandKind::kOpenSession, session), ZError::kOk);
  ASSERT_EQ(Do(Hold("/lock"), 5), ZError::kOk);
  const int64_t epoch = StatOf("/lock").czxid;
  EXPECT_EQ(Run({FenceOf("/lock", epoch), CreateNode("/a")}, 6).error, ZError::kOk) << "whoever has been told the epoch";
  EXPECT_EQ(Run({FenceOf("/lock", epoch - 1), CreateNode("/b")}, 5).error, ZError::kBadVersion);
  EXPECT_EQ(Run({CreateNode("/b"), FenceOf("/gone", epoch)}, 5).error, ZError::kNoNode);
  EXPECT_FALSE(Exists("/b"));
  ASSERT_EQ(Do(DeleteNode("/lock"), 5), ZError::kOk);
  ASSERT_EQ(Do(Hold("/lock"), 6), ZError::kOk);
  EXPECT_EQ(Run({FenceOf("/lock", epoch), CreateNode("/b")}, 5).error, ZError::kBadVersion) << "another one holds it now";
  ASSERT_EQ(Do(CreateNode("/no-lock")), ZError::kOk);
  EXPECT_EQ(Do(FenceOf("/no-lock", zxid())), ZError::kBadVersion) << "nobody holds that";
}

TEST_F(HoldTest, AFenceOfAQueueIsAboutItsFirst) {
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/lock")), ZError::kOk);
  const auto queue = [&] { return Run({CreateNode("/lock/n-", "", CreateMode::kEphemeralSequential)}, 5).results[0]; };
  const auto first = queue(), second = queue();
  EXPECT_EQ(Do(FenceOf("/lock", first.stat.czxid)), ZError::kOk);
  EXPECT_EQ(Do(FenceOf("/lock", second.stat.czxid)), ZError::kBadVersion) << "it waits";
  ASSERT_EQ(Run({DeleteNode(first.path), DeleteNode("/nothing")}).error, ZError::kNoNode);
  EXPECT_EQ(Do(FenceOf("/lock", first.stat.czxid)), ZError::kOk) << "what was taken back keeps its place";
  ASSERT_EQ(Do(DeleteNode(first.path)), ZError::kOk);
  EXPECT_EQ(Do(FenceOf("/lock", second.stat.czxid)), ZError::kOk);
}

TEST_F(HoldTest, ALockDelayKeepsOthersAwayOnlyWhenTheSessionHasExpired) {
  for (const SessionId session : {5, 6, 7}) ASSERT_EQ(OnSession(CommandKind::kOpenSession, session), ZError::kOk);
  ASSERT_EQ(Do(Hold("/closed", 500), 5), ZError::kOk);
  ASSERT_EQ(End(5, CloseReason::kByClient), ZError::kOk);
  EXPECT_FALSE(Exists("/closed"));
  ASSERT_EQ(Run({Hold("/expired", 500), Hold("/at-once")}, 6).error, ZError::kOk);
  const int64_t epoch = StatOf("/expired").czxid;
  EXPECT_EQ(StatOf("/expired").cversion, 0);
  time_ms_ = 2000;
  ASSERT_EQ(End(6, CloseReason::kExpired), ZError::kOk);
  EXPECT_FALSE(Exists("/at-once"));
  EXPECT_EQ(Do(Hold("/expired"), 7), ZError::kNodeExists);
  EXPECT_EQ(Do(FenceOf("/expired", epoch)), ZError::kBadVersion) << "who had it has lost it";
  EXPECT_EQ(tree_.ephemerals(), 0u);
  time_ms_ = 2500;
  Reap();
  EXPECT_TRUE(Exists("/expired"));
  time_ms_ = 2501;
  Reap();
  EXPECT_EQ(Do(Hold("/expired"), 7), ZError::kOk);
  EXPECT_EQ(Do(Hold("/for-ever", kMaxLockDelayMillis + 1), 7), ZError::kBadArguments);
}

TEST_F(HoldTest, RemembersHowEachHoldEndedAndWhoHadIt) {
  for (const SessionId session : {5, 6, 7, 8}) {
    Command open;
    open.kind = CommandKind::kOpenSession;
    open.session = session;
    open.server = kServer;
    open.timeout_ms = 4000;
    open.caller = {{"ip", "10.0.0." + std::to_string(session)}};
    ASSERT_EQ(Apply(open).error, ZError::kOk);
  }
  time_ms_ = 2000;
  ASSERT_EQ(Run({Hold("/released"), Hold("/deleted"), Hold("/closed")}, 5).error, ZError::kOk);
  ASSERT_EQ(Run({Hold("/expired"), Hold("/lingers", 100)}, 6).error, ZError::kOk);
  time_ms_ = 3000;
  ASSERT_EQ(Do(DeleteNode("/released"), 5), ZError::kOk);
  ASSERT_EQ(Run({DeleteNode("/deleted"), DeleteNode("/nothing")}, 7).error, ZError::kNoNode) << "does not count";
  ASSERT_EQ(Do(DeleteNode("/deleted"), 7), ZError::kOk);
  ASSERT_EQ(End(5, CloseReason::kByClient), ZError::kOk);
  ASSERT_EQ(End(6, CloseReason::kExpired), ZError::kOk);
  time_ms_ = 3200;
  Reap();
  const auto hold = [](const char* path, int64_t epoch, SessionId session, HoldEnd end, int64_t silent_ms, int64_t free_ms) {
    return PastHold{path, epoch, session, "10.0.0." + std::to_string(session), 2000, 3000, end, silent_ms, free_ms};
  };
  const std::deque<PastHold> expected = {
      hold("/released", 5, 5, HoldEnd::kReleased, 0, 3000),  hold("/deleted", 5, 5, HoldEnd::kDeleted, 0, 3000),
      hold("/closed", 5, 5, HoldEnd::kClosed, 0, 3000),      hold("/lingers", 6, 6, HoldEnd::kExpired, 4000, 3200),
      hold("/expired", 6, 6, HoldEnd::kExpired, 4000, 3000),
  };
  EXPECT_EQ(tree_.history().holds(), expected);
  EXPECT_EQ(tree_.history().AddressOf(8), "10.0.0.8");
  EXPECT_EQ(tree_.history().AddressOf(5), "") << "nothing is kept of sessions that have ended without a hold";

  ByteWriter bytes;
  tree_.history().Encode(&bytes);
  History again;
  ASSERT_TRUE(again.Decode(bytes.view()));
  EXPECT_EQ(again.holds(), expected);
  EXPECT_EQ(again.AddressOf(8), "10.0.0.8");
  EXPECT_FALSE(again.Decode(bytes.view().substr(0, bytes.view().size() - 1)));
  EXPECT_TRUE(again.holds().empty());
}

TEST(History, SaysSinceWhenItKnows) {
  History history;
  for (int i = 1; i <= 10'010; ++i) history.Add(PastHold{.path = "/lock", .address = {}, .ended_ms = i});
  EXPECT_EQ(history.holds().size(), 10'000u);
  EXPECT_EQ(history.known_since_ms(), 10);
  history.Add(PastHold{.path = std::string(3 << 20, 'x'), .address = {}, .ended_ms = 20'000});
  EXPECT_EQ(history.holds().size(), 1u) << "its memory is bounded, too";
}

TEST_F(HoldTest, ExplainsWhoHasALockSinceWhenAndHowOthersLostIt) {
  for (const SessionId session : {5, 6, 7}) {
    ASSERT_EQ(OnSession(CommandKind::kOpenSession, session), ZError::kOk);
    tree_.history().Attach(session, "10.0.0." + std::to_string(session));
  }
  ASSERT_EQ(Do(CreateNode("/lock", "", CreateMode::kContainer)), ZError::kOk);
  const auto queue = [&](SessionId session, int64_t lock_delay_ms = -1) {
    return Run({CreateNode("/lock/n-", "who", CreateMode::kEphemeralSequential, lock_delay_ms)}, session).results[0];
  };
  const auto first = queue(5, 1000), second = queue(6);
  time_ms_ = 2000;
  ASSERT_EQ(Do(DeleteNode(queue(7).path), 7), ZError::kOk) << "gave up waiting";
  const auto third = queue(7);
  Explanation why = Explain(tree_, "/lock", {});
  ASSERT_EQ(why.holders.size(), 1u);
  EXPECT_EQ(why.holders[0].path, first.path);
  EXPECT_EQ(why.holders[0].epoch, first.stat.czxid);
  EXPECT_EQ(why.holders[0].address, "10.0.0.5");
  EXPECT_EQ(why.holders[0].data, "who");
  EXPECT_EQ(why.waiting, 2u);
  EXPECT_TRUE(why.past.empty()) << "who only waited did not have it";

  time_ms_ = 3000;
  ASSERT_EQ(End(5, CloseReason::kExpired), ZError::kOk);
  why = Explain(tree_, "/lock", {});
  EXPECT_EQ(why.holders[0].session, 0) << "nobody has it";
  EXPECT_EQ(why.holders[0].free_ms, 4000);
  time_ms_ = 4500;
  Reap();
  time_ms_ = 5000;
  ASSERT_EQ(Do(DeleteNode(second.path), 6), ZError::kOk);
  why = Explain(tree_, "/lock", {});
  EXPECT_EQ(why.holders[0].path, third.path);
  EXPECT_EQ(why.holders[0].since_ms, 5000) << "since the one before it went, not since it waits";
  ASSERT_EQ(why.past.size(), 2u);
  EXPECT_EQ(why.past[0].end, HoldEnd::kReleased);
  EXPECT_EQ(why.past[0].created_ms, 4500);
  EXPECT_EQ(why.past[1].end, HoldEnd::kExpired);
  EXPECT_EQ(why.past[1].silent_ms, 4000);

  ByteWriter bytes;
  Encode(why, &bytes);
  Explanation read;
  ASSERT_TRUE(Decode(bytes.view(), &read));
  EXPECT_EQ(read.past, why.past);
  EXPECT_EQ(read.holders[0].data, "who");
  Explanation half;
  EXPECT_FALSE(Decode(bytes.view().substr(0, 20), &half));
}

TEST_F(HoldTest, ExplainsAGroupWhoseMembersAreThereTogether) {
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
  ASSERT_EQ(Do(CreateNode("/members")), ZError::kOk);
  const std::string secret = EncodeAcl({{kRead, {"digest", "u:h"}}});
  Operation with_secret = Hold("/members/b");
  with_secret.data = "secret";
  with_secret.acl = secret;
  ASSERT_EQ(Run({Hold("/members/a"), with_secret, Hold("/members/c")}, 5).error, ZError::kOk);
  ASSERT_EQ(Do(DeleteNode("/members/c"), 5), ZError::kOk);
  const Explanation why = Explain(tree_, "/members", {});
  ASSERT_EQ(why.holders.size(), 2u);
  EXPECT_EQ(why.waiting, 0u);
  EXPECT_EQ(why.holders[0].data + why.holders[1].data, "") << "the data are not everybody's to read";
  ASSERT_EQ(why.past.size(), 1u);
  EXPECT_EQ(why.past[0].path, "/members/c");
  EXPECT_EQ(Explain(tree_, "/members/c", {}).past.size(), 1u) << "the node itself may be asked for, though it has gone";
}

}  // namespace
}  // namespace tusk::coordination
