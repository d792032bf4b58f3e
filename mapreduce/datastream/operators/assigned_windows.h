// Which windows a record has: Of(record, time, each) calls each(window).
//
// Thread: values.
#pragma once

#include <algorithm>
#include <string>

#include "mapreduce/datastream/operators/session_node.h"
#include "mapreduce/datastream/operators/window_shape.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

struct RegularWindows {
  static constexpr bool kMerge = false;
  WindowShape shape;
  std::string Describe(Clock clock) const { return shape.Describe(clock); }
  template <class T, class Each>
  void Of(const T&, Time time, const Each& each) const {
    const auto starts = shape.StartsAround(time);
    if (!starts) return;  // it lies between two
    for (Time start = starts->first;; start += shape.slide) {
      each(shape.WindowAt(start));
      if (start == starts->second) return;
    }
  }
};
template <class GapOf>
struct MergingWindows {
  static constexpr bool kMerge = true;
  SessionShape shape;
  GapOf gap_of;
  std::string Describe(Clock) const { return "sessions"; }
  template <class T, class Each>
  void Of(const T& value, Time time, const Each& each) const {
    each(Window{time, Later(time, std::max<Time>(1, gap_of(value)))});
  }
};
// One for all records of a key, without an end.
struct GlobalWindow {
  static constexpr bool kMerge = false;
  std::string Describe(Clock) const { return "a global window"; }
  template <class T, class Each>
  void Of(const T&, Time, const Each& each) const {
    each(Window{kMinTime, kMaxTime});
  }
};

}  // namespace tusk::stream
