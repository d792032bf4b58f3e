#include "workflow/toml/repeated_hour.h"

#include <span>

#include "common/base/try.h"

namespace tusk::flow {
namespace {

// Daylight saving is at most two hours, as in Antarctica/Troll, and a run may be at any minute of its hour.
constexpr int64_t kRepeatedHourReachSeconds = 3 * int64_t{3600};

struct HourTexts {
  std::string plain{}, marked{};
};

Result<HourTexts> ExpandHourTexts(const TomlDefinition& flow, std::span<const Template> templates, const RunContext& context) {
  HourTexts texts;
  for (const Template& text : templates) {
    TemplateScope scope{context, *flow.options.zone, flow.parameters};
    TUSK_ASSIGN(const std::string plain, text.Expand(scope));
    scope.marks_repeated_hours = true;
    TUSK_ASSIGN(const std::string marked, text.Expand(scope));
    texts.plain += plain;
    texts.marked += marked;
  }
  return texts;
}

// The other run counts even if it has not executed, because a backfill or a rerun may execute it later.
Status CheckDiffersFromFirstHour(const TomlDefinition& flow, std::span<const Template> templates, const std::string& subject,
                                 RunContext context) {
  TUSK_ASSIGN(const HourTexts own, ExpandHourTexts(flow, templates, context));
  if (own.plain == own.marked) return OkStatus();
  const int64_t own_s = context.run->time_s;
  Run earlier = *context.run;
  context.run = &earlier;
  // A flow without a schedule can be run for any minute.
  const auto next = [&](int64_t after_s) { return flow.cron ? flow.NextTime(after_s).value_or(own_s) : after_s + 60; };
  for (earlier.time_s = next(own_s - kRepeatedHourReachSeconds); earlier.time_s < own_s; earlier.time_s = next(earlier.time_s)) {
    TUSK_ASSIGN(const HourTexts other, ExpandHourTexts(flow, templates, context));
    if (other.plain != own.plain || other.marked == own.marked) continue;
    return InvalidArgument(subject + " is the same as in the run at " + FormatTime(earlier.time_s, *flow.options.zone) +
                           ", because the end of daylight saving repeats an hour, so the step could replace that run's " +
                           "output; add the offset from UTC, as in ${hour:%FT%H%z}, and rerun it");
  }
  return OkStatus();
}

}  // namespace

Status CheckRepeatedHour(const TomlDefinition& flow, const StepDefinition& step, const RunContext& context) {
  for (const Template& path : step.makes)
    TUSK_TRY(CheckDiffersFromFirstHour(flow, {&path, 1}, "the path " + path.text(), context));
  // Only `makes` says what a command writes.
  if (step.action.kind == Action::Kind::kCommand) return OkStatus();
  if (step.action.kind == Action::Kind::kImport) return CheckDiffersFromFirstHour(flow, step.arguments, "the import", context);
  return CheckDiffersFromFirstHour(flow, {&step.script, 1}, "the script", context);
}

}  // namespace tusk::flow
