// Timers of periodic work. They end at multiples of their period on the machine's clock, so that loops with related periods share
// one wakeup. Wakeups are most of what an idle daemon costs.
//
// Thread: any.
#pragma once

#include "common/base/clock.h"

namespace tusk {

// The result is above zero, and at most the period. A period of zero gives zero.
inline Duration UntilNextTick(Duration period, TimePoint now = Clock::System().Now()) {
  return period <= Duration(0) ? Duration(0) : period - now.time_since_epoch() % period;
}

}  // namespace tusk
