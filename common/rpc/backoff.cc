#include "common/rpc/backoff.h"

#include <algorithm>
#include <climits>

namespace tusk::rpc {

std::chrono::milliseconds ExponentialDelay(std::chrono::milliseconds initial, std::chrono::milliseconds max,
                                           int earlier_failures) {
  std::chrono::milliseconds delay = initial;
  for (int i = 0; i < earlier_failures && delay < max; ++i) delay *= 2;
  return std::min(delay, max);
}

Backoff::Backoff(std::chrono::milliseconds initial, std::chrono::milliseconds max, uint64_t seed)
    : initial_(std::max(initial, std::chrono::milliseconds(1))), max_(std::max(max, initial_)), random_(seed) {}

std::chrono::microseconds Backoff::Next() {
  const std::chrono::microseconds ceiling = ExponentialDelay(initial_, max_, waits_);
  if (waits_ < INT_MAX) ++waits_;
  const auto half = static_cast<uint64_t>(ceiling.count() / 2);
  return std::chrono::microseconds(static_cast<int64_t>(half + random_.Below(half + 1)));
}

void Backoff::Reset() { waits_ = 0; }

}  // namespace tusk::rpc
