// How many records the next batch may take.
//
// Sources stop at a batch's time, but what their records change behind an exchange is known only afterwards, and all of it is one record of the log. So the
// last batch tells how many records make a commit that is written in a moment.
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <cstdint>

#include "mapreduce/datastream/source.h"

namespace tusk::stream {

inline constexpr uint64_t kChangeBytesOfTask = 4 << 20;
// Timers and windows change much with few records, which must not leave the stream with batches that are all overhead.
inline constexpr uint64_t kMinBatchRecords = 1000;

// For each task, behind a batch in which so many records changed so many bytes of state. Each of the stream's splits can give one.
inline uint64_t RecordsOfNextBatch(uint64_t records, uint64_t change_bytes, uint64_t splits) {
  const uint64_t most = ReadLimits{}.records;
  if (records == 0 || change_bytes == 0) return most;
  return std::min(most, std::max({records * kChangeBytesOfTask / change_bytes, kMinBatchRecords, splits}));
}

}  // namespace tusk::stream
