// The time by which a tablet server deletes by age: the earlier of its own and the NameNode's, as in dfs/client/expiry_time.h.
// Compactions cannot wait for a request, so the NameNode's time is counted on from its last reading.
//
// Thread: any.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>

#include "common/base/clock.h"

namespace tusk::tablets {

class ExpiryClock final : public Clock {
 public:
  // Until the first reading, the NameNode is taken to have this machine's time.
  explicit ExpiryClock(const Clock& local) : local_(local) { SetNameNodeTime(local.WallMillis()); }

  void SetNameNodeTime(int64_t now_ms) { offset_ms_ = now_ms - SteadyMillis(); }

  TimePoint Now() const override { return local_.Now(); }
  int64_t WallMillis() const override { return std::min(local_.WallMillis(), NameNodeMillis()); }
  // Returns the later of the two times. An age that counts from it is not too high if one clock is behind.
  int64_t LatestMillis() const { return std::max(local_.WallMillis(), NameNodeMillis()); }

 private:
  int64_t SteadyMillis() const { return std::chrono::floor<std::chrono::milliseconds>(local_.Now().time_since_epoch()).count(); }
  int64_t NameNodeMillis() const { return offset_ms_ + SteadyMillis(); }

  const Clock& local_;
  std::atomic<int64_t> offset_ms_ = 0;
};

}  // namespace tusk::tablets
