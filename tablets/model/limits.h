// The limits of sorted tables. They are Bigtable's, so that a program that works here works there.
#pragma once

#include <cstddef>

namespace tusk::tablets {

inline constexpr size_t kMaxRowKeyBytes = 4 << 10;
inline constexpr size_t kMaxQualifierBytes = 16 << 10;
inline constexpr size_t kMaxValueBytes = 100 << 20;
inline constexpr size_t kMaxRowBytes = 256 << 20;
inline constexpr size_t kMaxRequestBytes = 256 << 20;
inline constexpr int kMaxMutations = 100'000;
inline constexpr size_t kMaxFilterBytes = 20'480;
inline constexpr int kMaxFilterDepth = 20;
inline constexpr size_t kMaxFamilies = 100;
inline constexpr size_t kMaxGcRuleBytes = 500;
// This is HBase's limit, which is the higher one.
inline constexpr size_t kMaxFamilyNameBytes = 127;
// Bigtable's limit is not published.
inline constexpr int kMaxInitialSplits = 1000;

}  // namespace tusk::tablets
