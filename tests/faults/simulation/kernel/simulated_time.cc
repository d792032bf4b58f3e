#include "tests/faults/simulation/kernel/simulated_time.h"

#include <array>

namespace tusk::sim {
namespace {

std::array<Nanos, 256> clock_offsets{};  // by node, which is the last byte of its address

}  // namespace

Nanos ClockOffset(int node) { return clock_offsets.at(static_cast<size_t>(node)); }

void SetClockOffset(int node, Nanos offset) { clock_offsets.at(static_cast<size_t>(node)) = offset; }

Nanos DrawClockOffset(Random& random, bool is_client) {
  constexpr std::array kScales{5 * kSecond, kDay / 12, 30 * kDay};
  const Nanos scale = kScales.at(random.Below(is_client ? kScales.size() : kScales.size() - 1));
  const Nanos offset = scale / 2 + static_cast<Nanos>(random.Below(static_cast<uint64_t>(scale)));
  return random.OneIn(2) ? offset : -offset;
}

void DrawClockOffsets(uint64_t seed, int first_client) {
  Random random(~seed);
  if (random.OneIn(2)) return;
  for (int node = 1; node < std::ssize(clock_offsets); ++node) {
    if (random.OneIn(3)) SetClockOffset(node, DrawClockOffset(random, node >= first_client));
  }
}

Nanos WallNow() { return Scheduler::Get().now() + kWallOffset + ClockOffset(Scheduler::Get().node()); }

Nanos FromTimespec(const timespec& time) {
  const Nanos nanos = time.tv_sec * kSecond + time.tv_nsec;
  return nanos >= kWallOffset / 2 ? nanos - WallNow() + Scheduler::Get().now() : nanos;
}

}  // namespace tusk::sim
