// HBase's timestamps are milliseconds, and those of sorted tables microseconds.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/status.h"

namespace tusk::tablets::hbase {

// HBase's LATEST_TIMESTAMP stands for the server's time in a put, and for no bound elsewhere.
inline constexpr int64_t kLatestMillis = INT64_MAX;
// The last millisecond whose microseconds fit 64 bits.
inline constexpr int64_t kMaxMillis = INT64_MAX / 1000;

inline int64_t ToMillis(int64_t microseconds) { return microseconds / 1000; }

inline Status CheckNotNegative(int64_t timestamp_ms) {
  if (timestamp_ms >= 0) return OkStatus();
  return InvalidArgument("the timestamp " + std::to_string(timestamp_ms) + " is negative; use 0 or more");
}

inline Status CheckPutTimestamp(int64_t timestamp_ms) {
  if (timestamp_ms <= kMaxMillis || timestamp_ms == kLatestMillis) return CheckNotNegative(timestamp_ms);
  return InvalidArgument("the timestamp " + std::to_string(timestamp_ms) + " is too large; use milliseconds up to " +
                         std::to_string(kMaxMillis));
}

// Returns the end of a Bigtable range that ends with this millisecond. 0 is no bound.
inline int64_t EndAfter(int64_t last_ms) { return last_ms >= kMaxMillis ? 0 : (last_ms + 1) * 1000; }

}  // namespace tusk::tablets::hbase
