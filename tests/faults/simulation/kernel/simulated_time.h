// The clocks of the simulated machines. The monotonic one begins at 1000 s, the wall clock in 2026: an instant tells which it is
// of. Each machine's wall clock may be wrong by an offset of its own. Thread: the one of the simulation.
#pragma once

#include <ctime>

#include "tests/faults/simulation/kernel/scheduler.h"

namespace tusk::sim {

inline constexpr Nanos kWallOffset = 1'780'000'000 * kSecond;

inline constexpr Nanos kDay = 86'400 * kSecond;

// How far the node's wall clock is ahead. Setting it makes the clock jump; waits that have begun keep their length.
Nanos ClockOffset(int node);
void SetClockOffset(int node, Nanos offset);
// Seconds or hours, ahead or behind, and for a client also a month. Block tokens need daemons whose clocks are closer than that.
Nanos DrawClockOffset(Random& random, bool is_client);
// In half of the seeds, a third of the nodes get a wrong clock.
void DrawClockOffsets(uint64_t seed, int first_client);

// What the wall clock of the calling thread's node shows.
Nanos WallNow();
// An absolute time of either clock of that node.
Nanos FromTimespec(const timespec& time);

}  // namespace tusk::sim
