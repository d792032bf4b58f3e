// The seed of a random test.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <cstdio>
#include <cstdlib>

namespace tusk {

// Prints and returns TUSK_TEST_SEED, or 1 if that is not set.
inline uint64_t TestSeed() {
  const char* const given = std::getenv("TUSK_TEST_SEED");
  const uint64_t seed = given != nullptr ? std::strtoull(given, nullptr, 10) : 1;
  std::printf("TUSK_TEST_SEED=%lu\n", seed);
  return seed;
}

}  // namespace tusk
