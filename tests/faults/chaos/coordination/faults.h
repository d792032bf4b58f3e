// What goes wrong in a round of the coordination service's chaos test, and when, drawn from a seed. Faults may overlap.
//
// None of them may break a promise; those that leave no majority only stop the service for a while. Thread: pure functions.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::chaos {

inline constexpr int kMembers = 3;

struct Fault {
  enum class Kind : uint8_t { kKill, kKillAll, kPause, kCutOff, kDeaf, kBridge, kOneWay, kStalledDisk, kFullDisk };
  Kind kind = Kind::kKill;
  bool leader = false;  // strikes who leads at the time, else `member`
  int member = 0;
  std::chrono::milliseconds begin{0};  // since the round's
  std::chrono::milliseconds end{0};
  std::string ToString() const;
};
inline constexpr std::array<std::string_view, 9> kFaultNames = {"kill",
                                                                "kill of all",
                                                                "pause (SIGSTOP)",
                                                                "cut off",
                                                                "deaf to all",
                                                                "two apart, a third hears both",
                                                                "one deaf to another",
                                                                "stalled disk",
                                                                "full disk"};

inline constexpr int kSmallDiskMember = 2;  // whose disk may fill up

struct Possible {
  bool partitions = true, full_disks = true;
};
std::vector<Fault> PlanFaults(uint64_t seed, const Possible& possible);

}  // namespace tusk::chaos
