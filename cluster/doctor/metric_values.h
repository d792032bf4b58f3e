// Reads the series that `tusk doctor` judges from a daemon's /metrics page, so that the doctor and the alerts use the same numbers.
//
// Thread: pure functions.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace tusk::cluster {

inline constexpr std::string_view kCertificateExpiryMetric = "tusk_certificate_expiry_timestamp_seconds";
inline constexpr std::string_view kRunningStreamsMetric = "tusk_jobtracker_running_streams";
// These are the beginnings of series that are kept one by one, under their names with the label.
inline constexpr std::string_view kFailedRunsSeries = "tusk_scheduler_failed_runs{flow=\"";
inline constexpr std::string_view kLateRunsSeries = "tusk_scheduler_late_runs{flow=\"";
inline constexpr std::string_view kUnreadableFlowsSeries = "tusk_scheduler_flows{state=\"unreadable\"}";

using MetricValues = std::map<std::string, double, std::less<>>;

// Parses Prometheus' text format and keeps the metrics named above. Of a metric with several series it keeps the lowest value.
// Lines without a finite value are skipped.
MetricValues ParseMetricValues(std::string_view text);

}  // namespace tusk::cluster
