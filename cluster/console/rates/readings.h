// Which pages of a daemon the console samples, and the readings in them.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "cluster/console/protocol/cluster_probes.h"
#include "cluster/console/rates/rate_history.h"

namespace tusk::console {

// Returns the sum of all series of a metric in Prometheus' text format, or nothing if the text has no finite value of it.
std::optional<double> SumOfMetric(std::string_view text, std::string_view name);

std::vector<std::string> SampledPaths(const Daemon& daemon);

// `body` is that of one of those pages. What cannot be read is left out.
void AddReadings(const Daemon& daemon, std::string_view path, std::string_view body, std::vector<Reading>* readings);

}  // namespace tusk::console
