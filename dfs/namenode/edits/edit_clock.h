// Chooses the time of a client's edit.
//
// The namespace's time never goes back. After a leader whose clock was ahead, or after the clock was set back, it would therefore
// stand still until the time of day has caught up, and modification times would no longer tell which of two changes came first.
// SQL's snapshots rely on that. So the time goes on at half speed instead.
//
// Thread: a value.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "common/base/clock.h"

namespace tusk::dfs::namenode {

class EditClock {
 public:
  // `namespace_ms` is the time of the last applied edit.
  int64_t NowMillis(const Clock& clock, int64_t namespace_ms) {
    const int64_t wall_ms = clock.WallMillis();
    if (wall_ms >= namespace_ms && !is_ahead_) return wall_ms;
    const TimePoint now = clock.Now();
    if (!is_ahead_ || SlowedMillis(now) < namespace_ms) {
      base_ms_ = namespace_ms + 1;
      base_at_ = now;
    }
    is_ahead_ = SlowedMillis(now) > wall_ms;
    return std::max(SlowedMillis(now), wall_ms);
  }

 private:
  int64_t SlowedMillis(TimePoint now) const {
    return base_ms_ + std::chrono::floor<std::chrono::milliseconds>(now - base_at_).count() / 2;
  }

  bool is_ahead_ = false;
  int64_t base_ms_ = 0;
  TimePoint base_at_ = {};
};

}  // namespace tusk::dfs::namenode
