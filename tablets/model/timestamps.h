// The timestamps of cells, in microseconds, and ranges of them.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/try.h"
#include "tablets/model/table.h"

namespace tusk::tablets {

// In a SetCell, this timestamp stands for the server's time.
inline constexpr int64_t kServerTime = -1;

inline Status CheckTimestamp(int64_t timestamp, const Table& table) {
  if (timestamp < 0) return InvalidArgument("the timestamp " + std::to_string(timestamp) + " is negative; use 0 or more");
  if (timestamp % table.granularity() == 0) return OkStatus();
  return InvalidArgument("Timestamp granularity mismatch. Expected a multiple of 1000 (millisecond granularity), but got " +
                         std::to_string(timestamp) + "; timestamps are in microseconds");
}

// The highest timestamp has no next one, and is returned as it is.
inline int64_t NextTimestamp(int64_t timestamp, const Table& table) {
  return timestamp > INT64_MAX - table.granularity() ? timestamp : timestamp + table.granularity();
}

// An end of 0 is no bound.
inline Status CheckTimestampRange(const bt::TimestampRange& range, const Table& table) {
  TUSK_TRY(CheckTimestamp(range.start_timestamp_micros(), table));
  TUSK_TRY(CheckTimestamp(range.end_timestamp_micros(), table));
  if (range.end_timestamp_micros() == 0 || range.start_timestamp_micros() <= range.end_timestamp_micros()) return OkStatus();
  return InvalidArgument("the range of timestamps starts after its end; give the earlier one first");
}

inline bool InTimestampRange(const bt::TimestampRange& range, int64_t timestamp) {
  return timestamp >= range.start_timestamp_micros() &&
         (range.end_timestamp_micros() == 0 || timestamp < range.end_timestamp_micros());
}

}  // namespace tusk::tablets
