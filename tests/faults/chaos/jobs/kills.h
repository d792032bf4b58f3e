// Whom the kill test of jobs strikes, and when, drawn from a seed.
//
// An attempt is struck in the phase that its process's name tells (mapreduce/task/phase.h); a daemon at a moment of the job, and
// is down for a while. At most three blows a round: a task fails its job at the fourth. Thread: pure.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::chaos {

// The first six strike attempts, the others processes of the cluster.
inline constexpr std::array<std::string_view, 11> kVictims = {
    "map", "spill", "fetch", "merge", "reduce", "commit", "binary", "tasktracker", "jobtracker", "datanode", "namenode"};
inline constexpr size_t kPhases = 6;

struct Kill {
  size_t victim = 0;                      // in kVictims
  uint32_t node = 0;                      // of a tasktracker or datanode: 1 ...
  uint32_t sighting = 0;                  // attempts: strike the one seen after so many others
  std::chrono::microseconds after{0};     // its sighting, or the job's begin
  std::chrono::milliseconds downtime{0};  // of a daemon
  std::string ToString() const;
};

struct RoundPlan {
  size_t job = 0;  // which of the test's jobs
  std::vector<Kill> kills;
};

RoundPlan PlanKills(uint64_t seed, size_t jobs, uint32_t nodes);

}  // namespace tusk::chaos
