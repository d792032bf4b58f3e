// TUSK_TEST_SEEDS says how many seeds each test runs.
#include <gtest/gtest.h>

#include <cstdlib>
#include <iostream>

#include "tests/faults/jobs/scheduler_scenarios.h"
#include "tests/harness/test_seed.h"

namespace tusk::mr::jobtracker {
namespace {

template <class Simulation>
void RunSeeds(uint64_t usual_seeds, const Simulation& simulate) {
  const char* const asked = std::getenv("TUSK_TEST_SEEDS");
  const uint64_t first = TestSeed(), count = asked != nullptr ? std::strtoull(asked, nullptr, 10) : usual_seeds;
  for (uint64_t seed = first; seed != first + count; ++seed) {
    Random random(seed);
    ASSERT_EQ(simulate(random), OkStatus()) << "TUSK_TEST_SEED=" << seed;
  }
}

TEST(SchedulerSimulation, AnUrgentJobGetsTheNextFreeSlot) { RunSeeds(100, SimulateUrgentJob); }

TEST(SchedulerSimulation, MinimumsHoldStreamsStayWholeAndAllJobsEnd) { RunSeeds(200, SimulateContendedCluster); }

TEST(SchedulerSimulation, FairSharesHoldOverTenMinutes) {
  double worst = 0;
  RunSeeds(15, [&worst](Random& random) { return SimulateBusyUsers(random, worst); });
  std::cout << "The largest difference from a fair share was " << 100 * worst << " %.\n";
}

}  // namespace
}  // namespace tusk::mr::jobtracker
