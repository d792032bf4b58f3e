#include "workflow/page/lineage_json.h"

#include <algorithm>

#include "common/base/json_writer.h"
#include "workflow/core/explain.h"
#include "workflow/page/flow_overview.h"

namespace tusk::flow {
namespace {

// Returns the newest run that has ended, if it or a step did not succeed. However long ago that was, tables are still old.
const Run* StandingFailure(const FlowRecord& record) {
  const auto newest = std::find_if(record.runs.rbegin(), record.runs.rend(), [](const auto& entry) {
    return HasEnded(entry.second.state) && entry.second.state != RunState::kSkipped;
  });
  if (newest == record.runs.rend()) return nullptr;
  const Run& run = newest->second;
  return run.state != RunState::kSucceeded || std::ranges::count(run.steps, StepState::kFailed, &StepRun::state) > 0 ? &run
                                                                                                                     : nullptr;
}

std::string_view StateForLineage(const Run* failure, const FlowOverview& overview) {
  if (overview.state == "unreadable" || overview.state == "paused") return overview.state;
  if (failure != nullptr && failure->state == RunState::kSucceeded) return "partly failed";
  if (failure != nullptr) return failure->state == RunState::kKilled ? "killed" : "failed";
  if (overview.late > 0) return "late";
  for (const RunState state : {RunState::kRunning, RunState::kWaiting}) {
    if (overview.runs[static_cast<size_t>(state)] > 0) return NameOf(state);
  }
  return overview.state;
}

}  // namespace

FlowConditions ConditionsOfFlows(const Scheduler& scheduler, const std::string& viewer, int64_t now_ms) {
  FlowConditions conditions;
  for (const auto& [name, record] : scheduler.state().flows) {
    const FlowOverview overview = OverviewOf(scheduler, name, record, now_ms);
    if (record.temporary && overview.state == "ended") continue;
    if (!viewer.empty() && record.owner != viewer) {
      ++conditions.hidden;
      continue;
    }
    const Run* const failure = StandingFailure(record);
    FlowCondition condition{name, record.owner, overview.flow, std::string(StateForLineage(failure, overview))};
    condition.why = failure != nullptr && condition.state == "failed"
                        ? "Run " + FormatTime(failure->time_s, *Zone::Utc()) + ": " + failure->message
                        : Explain(scheduler, name, std::nullopt, now_ms, Zone::Utc().get()).value();
    for (const auto& [time_s, run] : record.runs) {
      if (run.state != RunState::kSucceeded) continue;
      condition.started_ms = std::max(condition.started_ms, run.started_ms);
      condition.succeeded_ms = std::max(condition.succeeded_ms, run.ended_ms);
    }
    conditions.flows.push_back(std::move(condition));
  }
  return conditions;
}

const FlowLineage& LineageWriter::Scanned(const FlowCondition& condition, int64_t now_ms) {
  constexpr int64_t kUnscheduledSeconds = 900;
  const int64_t now_s = now_ms / 1000;
  Scan& scan = scans_[condition.name];
  if (!condition.flow) {
    scan = {};
  } else if (scan.flow.lock() != condition.flow || scan.owner != condition.owner || now_s >= scan.valid_until_s) {
    // Without a schedule, names have the present time. In every zone, an hour begins at a quarter of one in UTC.
    const int64_t until_s = condition.flow->NextTime(now_s).value_or(now_s - now_s % kUnscheduledSeconds + kUnscheduledSeconds);
    scan = {condition.flow, condition.owner, until_s, LineageOf(*condition.flow, condition.owner, now_ms)};
  }
  return scan.lineage;
}

std::string LineageWriter::ToJson(const FlowConditions& conditions, int64_t now_ms) {
  const std::lock_guard lock(mutex_);
  std::erase_if(scans_, [](const auto& entry) { return entry.second.flow.expired(); });
  return JsonObject([&](JsonWriter& json) {
    const auto add = [&](const LineageItem& dataset) { json.Object("kind", dataset.kind, "name", dataset.name); };
    json.Add("hidden", conditions.hidden);
    json.Array("flows", conditions.flows, [&](const FlowCondition& one) {
      const FlowLineage& lineage = Scanned(one, now_ms);
      json.Object([&] {
        json.Add("name", one.name, "owner", one.owner, "state", one.state, "why", one.why);
        json.AddUnlessEmpty("started_ms", one.started_ms, "succeeded_ms", one.succeeded_ms);
        json.Array("reads", lineage.reads, add);
        json.Array("writes", lineage.writes, add);
        json.Array("opaque_steps", lineage.opaque_steps);
      });
    });
  });
}

}  // namespace tusk::flow
