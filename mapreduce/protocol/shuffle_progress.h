// How a reducer's progress shows whether it still needs map output.
//
// Thread: constants.
#pragma once

namespace tusk::mr {

// A reducer reports less than this until it has fetched all of its input. Released job binaries do so too.
inline constexpr double kProgressAfterShuffle = 0.33;

}  // namespace tusk::mr
