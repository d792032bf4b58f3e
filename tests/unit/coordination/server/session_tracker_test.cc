#include "coordination/server/session_tracker.h"

#include <gtest/gtest.h>

namespace tusk::coordination {
namespace {

using Ids = std::vector<SessionId>;

TEST(SessionTracker, NamesWhoWasSilentForItsTimeout) {
  SessionTracker keeper(100);
  keeper.Add(1, 250);
  keeper.Add(2, 250);
  EXPECT_EQ(keeper.Tick(100), Ids());
  EXPECT_EQ(keeper.Tick(100), Ids());
  keeper.Heard(2);
  EXPECT_EQ(keeper.Tick(100), (Ids{1}));
  keeper.Remove(1);
  EXPECT_EQ(keeper.Tick(100), Ids());
  EXPECT_EQ(keeper.Tick(100), (Ids{2}));
}

TEST(SessionTracker, DoesNotBlameClientsForItsOwnPause) {
  SessionTracker keeper(100);
  keeper.Add(1, 1000);
  EXPECT_EQ(keeper.Tick(60'000), Ids());
  EXPECT_EQ(keeper.Tick(100), Ids());
}

TEST(SessionTracker, ANewLeaderGivesEverybodyAFullTimeout) {
  SessionTracker keeper(100);
  keeper.Add(1, 200);
  keeper.Tick(100);
  keeper.Begin({{1, Session{.password = {}, .timeout_ms = 200, .server = 0, .ephemerals = {}}}});
  EXPECT_EQ(keeper.Tick(100), Ids());
  EXPECT_EQ(keeper.Tick(100), (Ids{1}));
}

}  // namespace
}  // namespace tusk::coordination
