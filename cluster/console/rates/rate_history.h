// The last samples of each rate and lag, in bounded memory.
//
// A series is the sum over its sources, such as all DataNodes. A counter contributes its growth per second since that source's
// previous reading. Where no source contributes, the series has a gap, never a zero.
// Thread: any.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "mapreduce/client/job_access.h"

namespace tusk::console {

inline constexpr size_t kMaxSamples = 360;
// Further series with a label are not kept. Those without one are few, and always are.
inline constexpr size_t kMaxLabeledSeries = 2'000;

struct SeriesKey {
  // "stream_records": pages/rate_charts.js has the titles and units.
  std::string chart;
  // The name of the stream, view or subscription. It is empty for a total.
  std::string label = {};
  // If it is not empty, only this user and administrators may see the series.
  std::string owner = {};
  auto operator<=>(const SeriesKey&) const = default;
};

struct Reading {
  SeriesKey series;
  std::string source;
  double value = 0;
  bool is_counter = false;
};

class RateHistory {
 public:
  // `steady_ms` is for rates, and `wall_ms` is what a chart shows.
  void Add(int64_t wall_ms, int64_t steady_ms, const std::vector<Reading>& readings);

  // {"times_ms": [...], "is_full": false, "series": [{"chart", "label", "owner", "values": [number or null for each time]}]}
  std::string ToJson(const std::vector<std::string>& charts, const mr::Viewer& viewer) const;

 private:
  mutable std::mutex mutex_;
  std::deque<int64_t> times_ms_;
  // Each has one value for each time. NaN is a gap.
  std::map<SeriesKey, std::deque<float>> series_;
  // The counters of the previous sample, by series and source.
  std::map<std::pair<SeriesKey, std::string>, double> counters_;
  int64_t previous_steady_ms_ = 0;
  bool is_full_ = false;
};

}  // namespace tusk::console
