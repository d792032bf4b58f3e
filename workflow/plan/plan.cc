#include "workflow/plan/plan.h"

#include <limits>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "workflow/plan/planned_run.h"

namespace tusk::flow {
namespace {

constexpr size_t kDefaultPlannedRuns = 10;

std::string InputText(const Input& input, const Zone& zone) {
  if (input.kind == Input::Kind::kPath) return ConditionOf(input).value_or(input.name);
  std::string text = "table " + input.name;
  if (input.min_version > 0) text += " at version " + std::to_string(input.min_version);
  if (input.min_commit_ms != 0) text += " with a commit since " + FormatTime(input.min_commit_ms / 1000, zone);
  return text;
}

std::string NeedsText(const Flow& flow, const Step& step) {
  std::string text;
  for (const std::vector<Edge>& any : step.needs) {
    for (const Edge& edge : any) {
      text += &edge != &any.front() ? " or " : text.empty() ? ", after " : " and ";
      text += edge.on == Edge::On::kFailure ? "a failure of " : edge.on == Edge::On::kEnd ? "the end of " : "";
      text += flow.steps[edge.step].name + (edge.branch.empty() ? "" : " (" + edge.branch + ")");
    }
  }
  return text;
}

void PrintIndented(std::string_view text, std::ostream& out) {
  if (text.empty()) return;
  out << "    ";
  for (const char c : text) out << c << (c == '\n' ? "    " : "");
  out << "\n";
}

void PrintRun(const Flow& flow, const PlannedRun& planned, bool with_steps, std::ostream& out) {
  out << FormatTime(planned.run.time_s, *flow.options.zone) << "\n";
  for (const Input& input : planned.run.inputs)
    out << (input.required ? "  waits for " : "  reads ") << InputText(input, *flow.options.zone) << "\n";
  for (size_t index = 0; index < flow.steps.size(); ++index) {
    const Step& step = flow.steps[index];
    const Result<Action>& action = planned.actions[index];
    if (!action.ok()) {
      out << "  " << step.name << " cannot be evaluated: " << action.status().message() << "\n";
      continue;
    }
    if (action->result.state == StepState::kSkipped)
      out << "  " << step.name << " is skipped: " << action->result.message << "\n";
    for (const std::string& path : action->makes) out << "  " << step.name << " makes " << path << "\n";
    if (!with_steps || action->kind == Action::Kind::kNone) continue;
    out << "  " << step.name << " executes (" << step.kind << ")\n";
    for (const auto& [name, value] : action->environment) PrintIndented(name + "=" + value, out);
    PrintIndented(text::Trim(action->script), out);
    for (const std::string& argument : action->arguments) PrintIndented(argument, out);
  }
}

void WriteRun(const Flow& flow, const PlannedRun& planned, JsonWriter& json) {
  json.Add("time", FormatTime(planned.run.time_s, *flow.options.zone), "time_s", planned.run.time_s);
  json.Array("inputs", planned.run.inputs, [&](const Input& input) {
    json.Object([&] {
      json.Add(input.kind == Input::Kind::kPath ? "path" : "table", input.name, "required", input.required);
      json.AddUnlessEmpty("min_version", input.min_version, "min_commit_ms", input.min_commit_ms);
    });
  });
  json.Array("steps", [&] {
    for (size_t index = 0; index < flow.steps.size(); ++index) {
      const Result<Action>& action = planned.actions[index];
      json.Object([&] {
        json.Add("name", flow.steps[index].name, "kind", flow.steps[index].kind);
        if (!action.ok()) return json.Add("error", action.status().message());
        json.Add("skipped", action->result.state == StepState::kSkipped, "script", action->script);
        json.Array("arguments", action->arguments);
        json.Array("makes", action->makes);
        json.Object("environment", [&] {
          for (const auto& [name, value] : action->environment) json.Add(name, value);
        });
      });
    }
  });
}

std::optional<int64_t> NextBeforeEnd(const Flow& flow, int64_t after_s, int64_t end_s) {
  const auto time_s = flow.NextTime(after_s);
  return time_s && *time_s < end_s ? time_s : std::nullopt;
}

}  // namespace

Status PrintCheck(const Flow& flow, const std::string& user, int64_t now_ms, std::ostream& out) {
  const FlowOptions& options = flow.options;
  TUSK_ASSIGN(const std::vector<size_t> sorted, SortSteps(flow.steps));
  const auto first_s = NextBeforeEnd(flow, options.start_s ? *options.start_s - 1 : now_ms / 1000, options.end_s);
  TUSK_ASSIGN(const PlannedRun planned, PlanRun(flow, first_s.value_or(now_ms / 1000), 1, user, now_ms));
  for (size_t step = 0; step < flow.steps.size(); ++step) {
    // Other errors say that the step needs files or results, which only a real run has.
    const Status resolved = planned.actions[step].status();
    if (resolved.code() == Code::kInvalidArgument) return resolved.WithContext("the step " + flow.steps[step].name);
  }

  out << flow.name << " is valid.\n";
  if (options.schedule.empty()) {
    out << "  It runs on request.\n";
  } else {
    out << "  Its schedule is " << options.schedule << " in " << options.zone->name()
        << (first_s ? ", first at " + FormatTime(*first_s, *options.zone) : ", and has no time before its end") << ".\n";
  }
  for (const size_t index : sorted) {
    const Step& step = flow.steps[index];
    out << "  " << step.name << ": " << step.kind << NeedsText(flow, step);
    if (step.retries > 0) out << ", " << step.retries << (step.retries == 1 ? " retry" : " retries");
    if (step.timeout_ms > 0) out << ", timeout " << FormatDuration(std::chrono::milliseconds(step.timeout_ms));
    out << "\n";
  }
  return OkStatus();
}

Status PrintPlan(const Flow& flow, const PlanOptions& options, int64_t now_ms, std::ostream& out) {
  TimeSpan span{flow.options.start_s.value_or(now_ms / 1000), flow.options.end_s};
  if (!options.from.empty()) {
    TUSK_ASSIGN(const TimeSpan from, ParseTime(options.from, *flow.options.zone));
    span.begin_s = from.begin_s;
  }
  if (!options.to.empty()) {
    TUSK_ASSIGN(const TimeSpan to, ParseTime(options.to, *flow.options.zone));
    if (to.end_s <= span.begin_s)
      return InvalidArgument("the plan would end before it begins at " + FormatTime(span.begin_s, *flow.options.zone) +
                             "; check --from and --to");
    span.end_s = std::min(span.end_s, to.end_s);
  }
  const size_t count = options.count.value_or(options.to.empty() ? kDefaultPlannedRuns : std::numeric_limits<size_t>::max());
  // A flow without a schedule is shown as one run at the beginning.
  auto time_s = flow.options.schedule.empty() ? span.begin_s : NextBeforeEnd(flow, span.begin_s - 1, span.end_s);
  if (!time_s && !options.json) out << "The schedule has no time in this period.\n";
  JsonLines list(options.json ? &out : nullptr);
  for (size_t number = 1; time_s && number <= count && out; ++number, time_s = NextBeforeEnd(flow, *time_s, span.end_s)) {
    TUSK_ASSIGN(const PlannedRun planned, PlanRun(flow, *time_s, number, options.user, now_ms));
    if (list) {
      list.Next().Object([&](JsonWriter& json) { WriteRun(flow, planned, json); });
    } else {
      PrintRun(flow, planned, options.steps, out);
    }
  }
  return OkStatus();
}

}  // namespace tusk::flow
