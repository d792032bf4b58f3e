#include "common/s3/patience.h"

#include <gtest/gtest.h>

namespace tusk::s3 {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

struct Waited {
  Duration time{};
  int tries = 1, notices = 0;
};

Waited FailUntilGivenUp(Patience& patience, Setback setback = Setback::kUnavailable) {
  Waited waited;
  for (Failures failures;; ++waited.tries) {
    const TimePoint now(waited.time);
    const std::optional<Duration> pause = patience.PauseAfter(setback, "PUT", now, 0, &failures);
    if (!pause) return waited;
    if (patience.TakeNotice(failures, now)) ++waited.notices;
    waited.time += *pause;
  }
}

TEST(Patience, AServerThatHasAnsweredGetsTheRetryTimeWithFewTriesAndNotices) {
  Patience patience(minutes(5), false);
  patience.NoteAnswer();
  const Waited waited = FailUntilGivenUp(patience);
  EXPECT_EQ(waited.time, minutes(5));
  EXPECT_LT(waited.tries, 60);
  EXPECT_EQ(waited.notices, 10);
}

TEST(Patience, AServerThatNeverAnsweredGetsSecondsUnlessTheSubmitterHasReachedIt) {
  Patience of_command(minutes(5), false), of_task(minutes(5), true);
  EXPECT_LE(FailUntilGivenUp(of_command).time, seconds(10));
  EXPECT_EQ(FailUntilGivenUp(of_task).time, minutes(5));
}

TEST(Patience, OnlyKeysThatHaveWorkedAreWaitedFor) {
  Patience patience(minutes(5), false);
  patience.NoteAnswer();
  EXPECT_EQ(FailUntilGivenUp(patience, Setback::kStaleKeys).tries, 1);
  patience.NoteAccepted("GET");
  EXPECT_EQ(FailUntilGivenUp(patience, Setback::kStaleKeys).time, minutes(5));
}

TEST(Patience, TheRetryTimeIsNotSpentAgainUntilSuchARequestHasSucceeded) {
  Patience patience(minutes(5), true);
  FailUntilGivenUp(patience);
  patience.NoteAccepted("GET");
  EXPECT_EQ(FailUntilGivenUp(patience).tries, 1);
  patience.NoteAccepted("PUT");
  EXPECT_EQ(FailUntilGivenUp(patience).time, minutes(5));
}

}  // namespace
}  // namespace tusk::s3
