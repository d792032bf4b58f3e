#include "workflow/plan/planned_run.h"

#include "common/base/try.h"

namespace tusk::flow {

Result<PlannedRun> PlanRun(const Flow& flow, int64_t time_s, uint64_t number, const std::string& user, int64_t now_ms) {
  PlannedRun planned{
      .run = {.time_s = time_s, .number = number, .state = RunState::kRunning, .created_ms = now_ms, .started_ms = now_ms}};
  const RunContext context{.flow = flow.name, .owner = user, .run = &planned.run, .now_ms = now_ms};
  if (flow.options.has_inputs) {
    Result<std::vector<Input>> inputs = flow.Inputs(context);
    TUSK_TRY(inputs.status().WithContext("the inputs of the run at " + FormatTime(time_s, *flow.options.zone)));
    planned.run.inputs = std::move(*inputs);
  }
  for (const Step& step : flow.steps) planned.run.steps.push_back({.name = step.name});
  for (size_t step = 0; step < flow.steps.size(); ++step) planned.actions.push_back(flow.Resolve(step, context));
  return planned;
}

}  // namespace tusk::flow
