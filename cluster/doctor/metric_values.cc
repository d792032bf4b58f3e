#include "cluster/doctor/metric_values.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace tusk::cluster {

MetricValues ParseMetricValues(std::string_view text) {
  MetricValues values;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const bool keeps_label =
        line.starts_with(kFailedRunsSeries) || line.starts_with(kLateRunsSeries) || line.starts_with(kUnreadableFlowsSeries);
    const std::string_view name = line.substr(0, keeps_label ? line.rfind(' ') : line.find_first_of("{ "));
    if (!keeps_label && name != kCertificateExpiryMetric && name != kRunningStreamsMetric) continue;
    const std::string_view number = line.substr(line.rfind(' ') + 1);
    double value = 0;
    const auto parsed = std::from_chars(number.data(), number.data() + number.size(), value);
    if (parsed.ec != std::errc() || !std::isfinite(value)) continue;
    double& lowest = values.try_emplace(std::string(name), value).first->second;
    lowest = std::min(lowest, value);
  }
  return values;
}

}  // namespace tusk::cluster
