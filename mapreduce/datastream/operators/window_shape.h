// Windows of one length that begin at regular times, and the slices that they share.
//
// Tumbling windows have slide == size. A window is kept for `lateness` behind its end, so that late records correct it; then it is gone, and a record is
// late if all its windows are.
// Thread: values, pure functions.
#pragma once

#include <optional>
#include <string>

#include "common/base/status.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

// What windows go by: the times of the records, or the machine's clock.
enum class Clock : uint8_t { kEvents, kProcessing };

struct WindowShape {
  Time size = 0, slide = 0, offset = 0, lateness = 0;

  Status Check() const;
  // For example "tumbling windows of 60000 ms". The lateness is not part of it.
  std::string Describe(Clock clock) const;
  Time slice() const;
  Time SliceOf(Time time) const { return StartOf(time, slice(), offset); }
  // Programs written for earlier releases use these names.
  Time piece() const { return slice(); }
  Time PieceOf(Time time) const { return SliceOf(time); }
  // The windows that have this time, first and last; none: it lies between two.
  std::optional<std::pair<Time, Time>> StartsAround(Time time) const;
  Window WindowAt(Time start) const { return {start, Later(start, size)}; }
  // From this watermark on the window is gone.
  Time EndOfLife(Time start) const { return Later(WindowAt(start).last(), lateness); }
  bool IsLate(Time time, Time watermark) const;
  // The first window around this time that ends behind `watermark`.
  std::optional<Window> NextToFire(Time time, Time watermark) const;
};

}  // namespace tusk::stream
