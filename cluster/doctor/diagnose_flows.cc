// Reports the workflows for which the alerts in cluster/monitoring/rules/flows.yml fire.
#include <algorithm>

#include "cluster/doctor/diagnose.h"

namespace tusk::cluster {
namespace {

// Returns the positive values of the series that begin with `prefix`, by the rest of their label. A scheduler that has just lost
// the lead may report the same flows as its successor.
std::map<std::string, uint64_t> CountsByFlow(const ClusterFacts& facts, std::string_view prefix) {
  constexpr double kMaxCount = 1e9;
  std::map<std::string, uint64_t> counts;
  for (const auto& daemon : facts.metrics) {
    for (const auto& [series, value] : daemon.second) {
      if (!series.starts_with(prefix) || value < 1) continue;
      const std::string rest = series.substr(prefix.size());
      uint64_t& count = counts[rest.substr(0, rest.rfind('"'))];
      count = std::max(count, static_cast<uint64_t>(std::min(value, kMaxCount)));
    }
  }
  return counts;
}

// The flows that were run without being added share the empty name.
Finding FlowWarning(const std::string& kind, const std::string& name, const std::string& problem) {
  if (name.empty()) return {Finding::Severity::kWarning, kind, "temporary flows", "have " + problem, "", "tusk flow list --all"};
  return {Finding::Severity::kWarning, kind, "the flow " + name, "has " + problem, "", "tusk flow why " + name};
}

}  // namespace

void DiagnoseFlows(const ClusterFacts& facts, std::vector<Finding>* findings) {
  for (const auto& [name, runs] : CountsByFlow(facts, kFailedRunsSeries))
    findings->push_back(FlowWarning("flow-fails", name, Count(runs, "run") + " that failed or timed out"));
  for (const auto& [name, runs] : CountsByFlow(facts, kLateRunsSeries))
    findings->push_back(FlowWarning("flow-late", name, Count(runs, "run") + " that should have ended by now"));
  for (const auto& unreadable : CountsByFlow(facts, kUnreadableFlowsSeries)) {
    findings->push_back({Finding::Severity::kCritical, "flow-unreadable", Count(unreadable.second, "flow"), "cannot run",
                         "the scheduler cannot read the definition", "tusk flow list    (then tusk flow why FLOW)"});
  }
}

}  // namespace tusk::cluster
