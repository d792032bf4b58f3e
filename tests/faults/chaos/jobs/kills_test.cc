// The plans of the kill test of jobs.
#include "tests/faults/chaos/jobs/kills.h"

#include <gtest/gtest.h>

#include <set>

namespace tusk::chaos {
namespace {

TEST(KillPlan, IsTheSameForTheSameSeed) {
  for (uint64_t seed = 1; seed < 100; ++seed) {
    const RoundPlan once = PlanKills(seed, 3, 3), again = PlanKills(seed, 3, 3);
    ASSERT_EQ(once.kills.size(), again.kills.size());
    for (size_t i = 0; i < once.kills.size(); ++i) EXPECT_EQ(once.kills[i].ToString(), again.kills[i].ToString());
  }
}

TEST(KillPlan, StrikesEverybodyAndNoTaskFourTimes) {
  std::set<size_t> victims, jobs;
  for (uint64_t seed = 1; seed < 1000; ++seed) {
    const RoundPlan plan = PlanKills(seed, 3, 3);
    jobs.insert(plan.job);
    EXPECT_GE(plan.kills.size(), 1u);
    EXPECT_LT(plan.kills.size(), 4u) << "a task fails its job at the fourth failure";
    for (const Kill& kill : plan.kills) victims.insert(kill.victim);
  }
  EXPECT_EQ(victims.size(), kVictims.size());
  EXPECT_EQ(jobs.size(), 3u);
}

}  // namespace
}  // namespace tusk::chaos
