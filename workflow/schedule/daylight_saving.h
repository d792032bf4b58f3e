// How far apart two runs can be that name the same local hour.
//
// Thread: any.
#pragma once

#include <cstdint>

namespace tusk::flow {

// Daylight saving is at most two hours, as in Antarctica/Troll, and a run may be at any minute of its hour.
inline constexpr int64_t kRepeatedHourReachSeconds = 3 * int64_t{3600};

}  // namespace tusk::flow
