#include "mapreduce/datastream/operators/window_shape.h"

#include <algorithm>
#include <numeric>
#include <string>

namespace tusk::stream {
namespace {

// Both may lie at the ends of time.
Time Distance(Time from, Time to) {
  return static_cast<Time>(std::min<uint64_t>(static_cast<uint64_t>(to) - static_cast<uint64_t>(from), kMaxTime));
}

}  // namespace

Status WindowShape::Check() const {
  if (size <= 0 || slide <= 0)
    return InvalidArgument("a window has a size and a slide of at least 1 ms, not " + std::to_string(size) + " and " +
                           std::to_string(slide));
  if (offset <= -slide || offset >= slide)
    return InvalidArgument("the offset of a window is smaller than its " + std::string(slide == size ? "size" : "slide") +
                           ", not " + std::to_string(offset) + " of " + std::to_string(slide) + " ms");
  if (lateness < 0) return InvalidArgument("the allowed lateness is not negative, as " + std::to_string(lateness) + " ms are");
  return OkStatus();
}

std::string WindowShape::Describe(Clock clock) const {
  std::string text = std::string(slide == size ? "tumbling" : "sliding") + " windows of " + std::to_string(size) + " ms";
  if (slide != size) text += " every " + std::to_string(slide) + " ms";
  if (offset != 0) text += " with an offset of " + std::to_string(offset) + " ms";
  return clock == Clock::kProcessing ? text + " in processing time" : text;
}

Time WindowShape::slice() const { return std::gcd(size, slide); }

std::optional<std::pair<Time, Time>> WindowShape::StartsAround(Time time) const {
  const Time last = StartOf(time, slide, offset);
  if (time - last >= size) return std::nullopt;
  // How often one can step back and still have the time inside.
  return std::pair(Earlier(last, (size - 1 - (time - last)) / slide * slide), last);
}

bool WindowShape::IsLate(Time time, Time watermark) const {
  if (Later(time, lateness) > watermark) return false;
  const auto starts = StartsAround(time);
  return !starts || EndOfLife(starts->second) <= watermark;
}

std::optional<Window> WindowShape::NextToFire(Time time, Time watermark) const {
  const auto starts = StartsAround(time);
  if (!starts || WindowAt(starts->second).last() <= watermark) return std::nullopt;
  Time start = starts->first;
  if (const Time last = WindowAt(start).last(); last <= watermark) start += (Distance(last, watermark) / slide + 1) * slide;
  return WindowAt(start);
}

}  // namespace tusk::stream
