#include "coordination/server/serving_lease.h"

#include <gtest/gtest.h>

#include "coordination/server/session_tracker.h"

namespace tusk::coordination {
namespace {

using std::chrono::milliseconds;

constexpr int64_t kTick = 100;  // of both
constexpr int64_t kElection = 400;

TimePoint At(int64_t ms) { return TimePoint(milliseconds(ms)); }

TEST(ServingLease, HoldsOnlyBehindAnAnswer) {
  ServingLease lease(milliseconds(4000));
  EXPECT_FALSE(lease.Holds(At(0))) << "nobody was heard yet";
  lease.Confirm(At(1000));
  EXPECT_TRUE(lease.Holds(At(2999)));
  EXPECT_FALSE(lease.Holds(At(3000)));
}

// Its process, or the leader, was paused: the answer lay in a buffer and says nothing about now.
TEST(ServingLease, CountsFromTheQuestionAndNotFromTheAnswer) {
  ServingLease lease(milliseconds(4000));
  lease.Confirm(At(5000));
  lease.Confirm(At(1000));
  EXPECT_TRUE(lease.Holds(At(6999)));
  EXPECT_FALSE(lease.Holds(At(7000)));
}

TEST(ServingLease, OutlivesAnElectionAndNoStateThatIsTooOld) {
  EXPECT_EQ(ServingLease(milliseconds(100)).length(), milliseconds(1000));
  EXPECT_EQ(ServingLease(milliseconds(60'000)).length(), milliseconds(5000));
}

// When the majority ends the session of a client that pings as ZooKeeper's clients do, at a server that is cut off at `cut`.
int64_t EndOfSession(int32_t timeout, int64_t cut, bool elects) {
  SessionTracker keeper(kTick);
  keeper.Add(1, timeout);
  const int64_t elected = elects ? cut + kElection / kTick * kTick : -1;
  for (int64_t now = kTick;; now += kTick) {
    const bool pings = now % (timeout / 3 / kTick * kTick) == 0;
    if (pings && now < cut) keeper.Heard(1);
    if (now == elected) keeper.Begin({{1, Session{.password = {}, .timeout_ms = timeout, .server = 0, .ephemerals = {}}}});
    if (!keeper.Tick(kTick).empty()) return now;
  }
}

TEST(ServingLease, ClientsOfAServerThatIsCutOffAreLetGoBeforeTheMajorityEndsTheirSessions) {
  for (const int32_t timeout : {2000, 3000, 4000, 10'000, 40'000}) {
    for (int64_t cut = 10'000; cut < 10'000 + timeout; cut += kTick) {
      ServingLease lease((milliseconds(timeout)));
      lease.Confirm(At(cut));  // at the latest
      int64_t let_go = cut;
      while (lease.Holds(At(let_go))) let_go += kTick;
      EXPECT_LT(let_go, EndOfSession(timeout, cut, false)) << timeout << " ms, cut off from the leader at " << cut;
      EXPECT_LT(let_go, EndOfSession(timeout, cut, true)) << timeout << " ms, another leader after " << cut;
    }
  }
}

}  // namespace
}  // namespace tusk::coordination
