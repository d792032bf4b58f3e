// How long to wait before the next attempt: doubling from `initial` to `max`, each time a random point in the upper half, so that
// many clients of one restarted server do not come back at the same moment.
//
// Thread: one thread.
#pragma once

#include <chrono>
#include <cstdint>

#include "common/base/random.h"

namespace tusk::rpc {

// The same schedule without jitter: `initial` after no earlier failure, and twice as long after each one, up to `max`.
std::chrono::milliseconds ExponentialDelay(std::chrono::milliseconds initial, std::chrono::milliseconds max,
                                           int earlier_failures);

class Backoff {
 public:
  Backoff(std::chrono::milliseconds initial, std::chrono::milliseconds max, uint64_t seed);
  std::chrono::microseconds Next();
  void Reset();
  // Whether Next was called since the start or the last Reset.
  bool has_waited() const { return waits_ > 0; }

 private:
  const std::chrono::milliseconds initial_;
  const std::chrono::milliseconds max_;
  int waits_ = 0;
  Random random_;
};

}  // namespace tusk::rpc
