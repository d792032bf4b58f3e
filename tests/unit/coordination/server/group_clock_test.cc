#include "coordination/server/group_clock.h"

#include <gtest/gtest.h>

#include "tests/unit/coordination/tree/tree_fixture.h"

namespace tusk::coordination {
namespace {

constexpr int64_t kHour = 3'600'000;

class GroupClockTest : public ::testing::Test {
 protected:
  // As a leader, which reads it all the time; `wall_ms`: at the end.
  int64_t ReadAfter(int64_t passed_ms, int64_t wall_ms, bool counts_delays = false) {
    for (int64_t i = 0; i < passed_ms / 100; ++i) Read(100, wall_ms - passed_ms + i * 100, counts_delays);
    return Read(passed_ms % 100, wall_ms, counts_delays);
  }
  int64_t Read(int64_t passed_ms, int64_t wall_ms, bool counts_delays, int64_t applied_ms = 0) {
    now_ += std::chrono::milliseconds(passed_ms);
    return clock_.Read(now_, wall_ms, applied_ms, counts_delays);
  }

  GroupClock clock_;
  TimePoint now_ = TimePoint(std::chrono::hours(100));
};

TEST_F(GroupClockTest, FollowsTheWallClockForwards) {
  EXPECT_EQ(ReadAfter(100, kHour), kHour);
  EXPECT_EQ(ReadAfter(100, 5 * kHour), 5 * kHour);
}

TEST_F(GroupClockTest, GoesAtHalfSpeedUntilAClockThatWasAheadHasCaughtUp) {
  EXPECT_EQ(ReadAfter(0, 2 * kHour), 2 * kHour);
  EXPECT_EQ(ReadAfter(kHour, 2 * kHour), 2 * kHour + kHour / 2) << "it was set back by an hour";
  EXPECT_EQ(ReadAfter(2 * kHour, 4 * kHour), 4 * kHour) << "caught up";
}

TEST_F(GroupClockTest, CountsDelaysWithoutTheWallClock) {
  EXPECT_EQ(ReadAfter(0, kHour), kHour);
  EXPECT_EQ(ReadAfter(3000, 9 * kHour, true), kHour + 3000) << "set forwards: nobody gets the lock too early";
  EXPECT_EQ(ReadAfter(3000, 10'000, true), kHour + 6000) << "set back: nor an hour late";
}

TEST_F(GroupClockTest, GoesOnWhereTheLastLeaderWasAndCountsNoPause) {
  EXPECT_EQ(Read(0, 0, true, 2 * kHour), 2 * kHour);
  EXPECT_EQ(Read(kHour, 0, true, 3 * kHour), 3 * kHour);
  EXPECT_EQ(Read(100, 0, true, 3 * kHour), 3 * kHour + 100);
}

// A holder with a lock-delay of three seconds is lost; who waits gets the lock so much later, whatever becomes of the wall clock.
class LockDelayTest : public TreeTest {
 protected:
  void Tick(int64_t wall_ms) {
    now_ += std::chrono::milliseconds(100);
    time_ms_ = clock_.Read(now_, wall_ms, tree_.time_ms(), tree_.counts_delays());
  }
  int64_t DelayWhile(const std::function<int64_t(int64_t passed_ms)>& wall_ms) {
    EXPECT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
    EXPECT_EQ(Do(CreateNode("/lock", "", CreateMode::kEphemeral, 3000), 5), ZError::kOk);
    Command end;
    end.time_ms = time_ms_;
    end.kind = CommandKind::kCloseSession;
    end.session = 5;
    end.reason = CloseReason::kExpired;
    Apply(end);
    int64_t passed = 0;
    for (; tree_.ExpiredLockDelays(time_ms_, 1).empty() && passed < 10 * kHour; passed += 100) Tick(wall_ms(passed));
    return passed;
  }

  GroupClock clock_;
  TimePoint now_ = TimePoint(std::chrono::hours(100));
};

TEST_F(LockDelayTest, IsNotLongerBecauseAClockWasAhead) {
  Tick(9 * kHour);
  ASSERT_EQ(Do(CreateNode("/while-wrong")), ZError::kOk);
  EXPECT_EQ(DelayWhile([](int64_t passed) { return 8 * kHour + passed; }), 3100);
}

TEST_F(LockDelayTest, IsNotShorterBecauseAClockIsSetForwards) {
  Tick(kHour);
  EXPECT_EQ(DelayWhile([](int64_t passed) { return (passed < 1000 ? 1 : 2) * kHour + passed; }), 3100);
}

}  // namespace
}  // namespace tusk::coordination
