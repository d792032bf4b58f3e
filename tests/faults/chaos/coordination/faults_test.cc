// The plans of the coordination service's chaos test.
#include "tests/faults/chaos/coordination/faults.h"

#include <gtest/gtest.h>

#include <set>

namespace tusk::chaos {
namespace {

std::string ToText(const std::vector<Fault>& faults) {
  std::string text;
  for (const Fault& fault : faults) text += fault.ToString() + "\n";
  return text;
}

TEST(CoordinationFaults, AreTheSameForTheSameSeed) {
  for (uint64_t seed = 1; seed < 100; ++seed) EXPECT_EQ(ToText(PlanFaults(seed, {})), ToText(PlanFaults(seed, {})));
}

TEST(CoordinationFaults, AreOfEveryKindAndStrikeEverybody) {
  std::set<Fault::Kind> kinds;
  std::set<int> members;
  bool leader = false;
  for (uint64_t seed = 1; seed < 1000; ++seed) {
    for (const Fault& fault : PlanFaults(seed, {})) {
      kinds.insert(fault.kind);
      members.insert(fault.member);
      leader |= fault.leader;
      EXPECT_LE(fault.begin, fault.end);
    }
  }
  EXPECT_EQ(kinds.size(), kFaultNames.size());
  EXPECT_EQ(members.size(), static_cast<size_t>(kMembers));
  EXPECT_TRUE(leader);
}

TEST(CoordinationFaults, LeaveOutWhatTheMachineDoesNotAllow) {
  for (uint64_t seed = 1; seed < 1000; ++seed) {
    for (const Fault& fault : PlanFaults(seed, {.partitions = false, .full_disks = false})) {
      EXPECT_TRUE(fault.kind <= Fault::Kind::kPause || fault.kind == Fault::Kind::kStalledDisk) << fault.ToString();
    }
  }
}

}  // namespace
}  // namespace tusk::chaos
