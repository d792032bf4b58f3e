// Tells tests whether they were built with sanitizers, which make programs several times slower and change how they use memory.
// Thread: any.
#pragma once

#include <cstdint>

namespace tusk::sanitizers {

// g++ defines macros for the sanitizers, and clang answers __has_feature.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
inline constexpr bool kEnabled = true;
#elif defined(__has_feature)
inline constexpr bool kEnabled = __has_feature(address_sanitizer) || __has_feature(thread_sanitizer);
#else
inline constexpr bool kEnabled = false;
#endif

// The number of seeds or repetitions of a stress test: `full`, or a tenth of it under sanitizers.
constexpr uint64_t StressCount(uint64_t full) { return kEnabled ? (full + 9) / 10 : full; }

// A deadline that only ends a test that hangs is multiplied by this.
inline constexpr int kDeadlineFactor = kEnabled ? 4 : 1;

}  // namespace tusk::sanitizers
