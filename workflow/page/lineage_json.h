// /lineage.json: each flow's data and condition, for the console's graph.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "workflow/core/scheduler.h"
#include "workflow/plan/flow_lineage.h"

namespace tusk::flow {

struct FlowCondition {
  std::string name{}, owner{};
  FlowPtr flow{};
  // "unreadable", "paused", "failed", "partly failed", "killed", "late", "running", "waiting", "ended" or "active".
  std::string state{};
  // The error of a failed flow, and otherwise the text of `tusk flow why`.
  std::string why{};
  // Of the last run that has succeeded.
  int64_t started_ms = 0, succeeded_ms = 0;
};

struct FlowConditions {
  std::vector<FlowCondition> flows{};
  // The number of other users' flows.
  uint64_t hidden = 0;
};

// `viewer` is as in ServeFlows. Files that were run once are left out. Thread: the Scheduler's.
FlowConditions ConditionsOfFlows(const Scheduler& scheduler, const std::string& viewer, int64_t now_ms);

// Scans a flow's scripts again only when the flow or its next run is another one. Thread: any.
class LineageWriter {
 public:
  std::string ToJson(const FlowConditions& conditions, int64_t now_ms);

 private:
  struct Scan {
    std::weak_ptr<const Flow> flow{};
    std::string owner{};
    int64_t valid_until_s = 0;
    FlowLineage lineage{};
  };
  const FlowLineage& Scanned(const FlowCondition& condition, int64_t now_ms);

  std::mutex mutex_;
  std::map<std::string, Scan> scans_;
};

}  // namespace tusk::flow
