#include "workflow/toml/repeated_hour.h"

#include <algorithm>
#include <set>
#include <span>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "workflow/schedule/daylight_saving.h"

namespace tusk::flow {
namespace {

struct HourTexts {
  std::string plain{}, marked{};
};

Result<std::string> ExpandWithShellValues(const Template& text, const TemplateScope& scope) {
  Properties values;
  TUSK_ASSIGN(std::string expanded, text.Expand(scope, &values));
  for (const auto& [name, value] : values) expanded += value;
  return expanded;
}

Result<HourTexts> ExpandHourTexts(const TomlDefinition& flow, std::span<const Template> templates, const RunContext& context) {
  HourTexts texts;
  for (const Template& text : templates) {
    TemplateScope scope{context, *flow.options.zone, flow.parameters};
    TUSK_ASSIGN(const std::string plain, ExpandWithShellValues(text, scope));
    scope.marks_repeated_hours = true;
    TUSK_ASSIGN(const std::string marked, ExpandWithShellValues(text, scope));
    texts.plain += plain;
    texts.marked += marked;
  }
  return texts;
}

// Returns the parts of a script that say what it removes or replaces. Words and semicolons in strings only add more parts.
std::vector<std::string> ReplacingClauses(const std::string& script) {
  constexpr std::string_view kWords[] = {"delete", "drop", "merge", "overwrite", "rmf", "truncate", "update"};
  const std::string lower = text::ToLower(script);
  std::vector<std::string> clauses;
  for (const std::string_view statement : text::SplitNonEmpty(lower, ";")) {
    for (const std::string_view word : text::SplitNonEmpty(statement, text::kWhitespace)) {
      if (std::ranges::count(kWords, word) == 0) continue;
      const std::string_view rest = statement.substr(static_cast<size_t>(word.data() - statement.data()));
      clauses.emplace_back(word == "overwrite" ? rest.substr(0, rest.find("select")) : rest);
      break;
    }
  }
  return clauses;
}

// Whether the two runs write the same for different hours, in the whole text or in a clause that replaces data.
bool ConfusesHours(const HourTexts& own, const HourTexts& other) {
  if (own.plain == other.plain) return own.marked != other.marked;
  const auto own_plain = ReplacingClauses(own.plain);
  const auto own_marked = ReplacingClauses(own.marked);
  const auto other_plain = ReplacingClauses(other.plain);
  const auto other_marked = ReplacingClauses(other.marked);
  const size_t count = std::min({own_plain.size(), own_marked.size(), other_plain.size(), other_marked.size()});
  for (size_t i = 0; i < count; ++i) {
    if (own_plain[i] == other_plain[i] && own_marked[i] != other_marked[i]) return true;
  }
  return false;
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
    if (!ConfusesHours(own, other)) continue;
    return InvalidArgument(subject + " names the same hour as in the run at " + FormatTime(earlier.time_s, *flow.options.zone) +
                           ", because the end of daylight saving repeats an hour, so the step could replace that run's " +
                           "output; add the offset from UTC, as in ${hour:%FT%H%z}, and rerun it");
  }
  return OkStatus();
}

// Adds the scripts and variables of the steps whose outputs the templates use, directly or through other steps.
std::vector<Template> WithSourcesOfOutputs(const TomlDefinition& flow, std::span<const Template> templates) {
  std::vector<Template> all(templates.begin(), templates.end());
  std::set<std::string> added;
  for (size_t next = 0; next < all.size(); ++next) {
    const std::vector<Placeholder> placeholders = all[next].placeholders();
    for (const Placeholder& placeholder : placeholders) {
      if (placeholder.kind != Placeholder::Kind::kOutput || added.contains(placeholder.step)) continue;
      added.insert(placeholder.step);
      const auto step = std::ranges::find(flow.steps, placeholder.step, &Step::name);
      const StepDefinition& source = flow.definitions.at(static_cast<size_t>(step - flow.steps.begin()));
      all.push_back(source.script);
      for (const auto& [name, value] : source.environment) all.push_back(value);
    }
  }
  return all;
}

// A step that is given the same values in both hours is taken to print the same outputs.
Status CheckHourIsDistinct(const TomlDefinition& flow, std::span<const Template> templates, const std::string& subject,
                           const RunContext& context) {
  TUSK_TRY(CheckDiffersFromFirstHour(flow, templates, subject, context));
  const std::vector<Template> with_sources = WithSourcesOfOutputs(flow, templates);
  if (with_sources.size() == templates.size()) return OkStatus();
  return CheckDiffersFromFirstHour(flow, with_sources, subject + " uses the output of a step that", context);
}

}  // namespace

Status CheckRepeatedHour(const TomlDefinition& flow, const StepDefinition& step, const RunContext& context) {
  for (const Template& path : step.makes) TUSK_TRY(CheckHourIsDistinct(flow, {&path, 1}, "the path " + path.text(), context));
  // Only `makes` says what a command writes.
  if (step.action.kind == Action::Kind::kCommand) return OkStatus();
  if (step.action.kind == Action::Kind::kImport) return CheckHourIsDistinct(flow, step.arguments, "the import", context);
  return CheckHourIsDistinct(flow, {&step.script, 1}, "the script", context);
}

}  // namespace tusk::flow
