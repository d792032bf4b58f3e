#include "cluster/console/rates/rate_history.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "common/base/json_writer.h"

namespace tusk::console {
namespace {

constexpr float kGap = std::numeric_limits<float>::quiet_NaN();

bool IsGap(float value) { return std::isnan(value); }

}  // namespace

void RateHistory::Add(int64_t wall_ms, int64_t steady_ms, const std::vector<Reading>& readings) {
  const std::lock_guard lock(mutex_);
  const double seconds = static_cast<double>(steady_ms - std::exchange(previous_steady_ms_, steady_ms)) / 1000;
  const auto previous = std::exchange(counters_, {});
  std::map<SeriesKey, double> sums;
  for (const Reading& reading : readings) {
    if (!reading.is_counter) {
      sums[reading.series] += reading.value;
      continue;
    }
    const std::pair source(reading.series, reading.source);
    counters_[source] = reading.value;
    const auto before = previous.find(source);
    if (before == previous.end() || seconds <= 0) continue;
    // A counter that has fallen began anew with its process.
    sums[reading.series] += (reading.value >= before->second ? reading.value - before->second : reading.value) / seconds;
  }
  if (times_ms_.size() == kMaxSamples) {
    times_ms_.pop_front();
    for (auto& [key, values] : series_) values.pop_front();
  }
  std::erase_if(series_, [](const auto& one) { return std::ranges::all_of(one.second, IsGap); });
  times_ms_.push_back(wall_ms);
  for (auto& [key, values] : series_) values.push_back(kGap);
  auto labeled = static_cast<size_t>(std::ranges::count_if(series_, [](const auto& one) { return !one.first.label.empty(); }));
  is_full_ = false;
  for (const auto& [key, sum] : sums) {
    // This also leaves out NaN.
    if (!(std::abs(sum) <= static_cast<double>(std::numeric_limits<float>::max()))) continue;
    if (!key.label.empty() && !series_.contains(key) && ++labeled > kMaxLabeledSeries) {
      is_full_ = true;
      continue;
    }
    series_.try_emplace(key, times_ms_.size(), kGap).first->second.back() = static_cast<float>(sum);
  }
}

std::string RateHistory::ToJson(const std::vector<std::string>& charts, const mr::Viewer& viewer) const {
  const std::lock_guard lock(mutex_);
  return JsonObject([&](JsonWriter& json) {
    json.Array("times_ms", times_ms_);
    json.Add("is_full", is_full_);
    json.Array("series", series_, [&](const auto& one) {
      const SeriesKey& key = one.first;
      if (std::ranges::count(charts, key.chart) == 0 || (!key.owner.empty() && !viewer.MaySee(key.owner))) return;
      json.Object([&] {
        json.Add("chart", key.chart, "label", key.label, "owner", key.owner);
        json.Array("values", one.second,
                   [&](float value) { IsGap(value) ? json.Value(kJsonNull) : json.Value(static_cast<double>(value)); });
      });
    });
  });
}

}  // namespace tusk::console
