#include "tests/faults/chaos/jobs/kills.h"

#include "common/base/random.h"

namespace tusk::chaos {

std::string Kill::ToString() const {
  std::string text(kVictims[victim]);
  if (node != 0) text += " of node" + std::to_string(node);
  if (victim < kPhases) text += " #" + std::to_string(sighting);
  return text + " after " + std::to_string(after.count() / 1000) + " ms";
}

RoundPlan PlanKills(uint64_t seed, size_t jobs, uint32_t nodes) {
  Random random(seed);
  RoundPlan plan;
  plan.job = random.Below(jobs);
  const uint64_t count = 1 + random.Below(3);
  for (uint64_t i = 0; i < count; ++i) {
    Kill kill;
    // Three of four blows hit attempts: they are what a cluster loses most.
    kill.victim = random.OneIn(4) ? kPhases + random.Below(kVictims.size() - kPhases) : random.Below(kPhases);
    if (kill.victim < kPhases) {
      kill.sighting = static_cast<uint32_t>(random.Below(4));
      kill.after = std::chrono::microseconds(random.OneIn(2) ? 0 : random.Below(5000));
    } else {
      kill.after = std::chrono::microseconds(random.Below(1'500'000));
      // One in four is silent for longer than it is taken for alive.
      kill.downtime = std::chrono::milliseconds(random.Below(random.OneIn(4) ? 3000 : 300));
      const std::string_view name = kVictims[kill.victim];
      if (name == "tasktracker" || name == "datanode") kill.node = static_cast<uint32_t>(1 + random.Below(nodes));
    }
    plan.kills.push_back(kill);
  }
  return plan;
}

}  // namespace tusk::chaos
