#include "workflow/toml/toml_definition.h"

#include <algorithm>
#include <charconv>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "workflow/toml/repeated_hour.h"

namespace tusk::flow {
namespace {

Result<std::string> ExpandPath(const Template& path, const TemplateScope& scope) {
  TUSK_ASSIGN(const std::string text, path.Expand(scope));
  return PlainPath(text);
}

bool UsesOutput(const Template& text) {
  return std::any_of(text.placeholders().begin(), text.placeholders().end(),
                     [](const Placeholder& placeholder) { return placeholder.kind == Placeholder::Kind::kOutput; });
}

// Returns why the condition does not hold, or an empty text.
Result<std::string> WhyFalse(const Condition& condition, const TemplateScope& scope) {
  FileView* const files = scope.context.files;
  if (condition.test == Condition::Test::kExists || condition.test == Condition::Test::kMissing) {
    TUSK_ASSIGN(const std::string path, ExpandPath(condition.subject, scope));
    if (files == nullptr) return std::string();
    TUSK_ASSIGN(const auto entry, files->Stat(path));
    if (entry.has_value() == (condition.test == Condition::Test::kExists)) return std::string();
    return path + (entry ? " exists" : " does not exist");
  }
  if (files == nullptr &&
      (UsesOutput(condition.subject) || std::any_of(condition.values.begin(), condition.values.end(), UsesOutput)))
    return std::string();
  TUSK_ASSIGN(const std::string subject, condition.subject.Expand(scope));
  bool is_listed = false;
  for (const Template& value : condition.values) {
    TUSK_ASSIGN(const std::string text, value.Expand(scope));
    is_listed = is_listed || text == subject;
  }
  if (is_listed == (condition.test == Condition::Test::kIs)) return std::string();
  return condition.subject.text() + " is \"" + subject + "\"";
}

Result<Input> ExpandInput(const InputDefinition& definition, const TemplateScope& scope) {
  Input input{.kind = definition.kind, .required = definition.required};
  TUSK_ASSIGN(input.name, input.kind == Input::Kind::kPath ? ExpandPath(definition.name, scope) : definition.name.Expand(scope));
  if (definition.version) {
    TUSK_ASSIGN(const std::string text, definition.version->Expand(scope));
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), input.min_version);
    if (error != std::errc() || end != text.data() + text.size() || input.min_version < 0)
      return InvalidArgument("the version of the table " + input.name + " is \"" + text + "\", but must be a whole number");
  }
  if (definition.since) {
    TUSK_ASSIGN(const std::string text, definition.since->Expand(scope));
    TUSK_ASSIGN(const TimeSpan span, ParseTime(text, scope.zone));
    input.min_commit_ms = span.begin_s * 1000;
  }
  return input;
}

bool ComesAfter(const std::vector<Step>& steps, size_t later, size_t earlier) {
  std::vector<bool> is_seen(steps.size());
  for (std::vector<size_t> pending{later}; !pending.empty();) {
    const Step& step = steps[pending.back()];
    pending.pop_back();
    for (const std::vector<Edge>& any : step.needs) {
      for (const Edge& edge : any) {
        if (!is_seen[edge.step]) pending.push_back(edge.step);
        is_seen[edge.step] = true;
      }
    }
  }
  return is_seen[earlier];
}

// A step removes what it makes, so only later steps may make something inside it.
Status CheckKeepsOtherOutputs(const TomlDefinition& flow, size_t step, const std::string& path, const TemplateScope& scope) {
  for (size_t other = 0; other < flow.steps.size(); ++other) {
    if (other == step) continue;
    for (const Template& made : flow.definitions[other].makes) {
      const Result<std::string> inner = ExpandPath(made, scope);
      if (inner.ok() && inner->starts_with(path + "/") && !ComesAfter(flow.steps, other, step))
        return InvalidArgument("the step makes " + path + ", which would remove " + *inner + " of the step " +
                               flow.steps[other].name + "; name a path beside that one");
    }
  }
  return OkStatus();
}

}  // namespace

Result<std::string> PlainPath(std::string_view path) {
  TUSK_ASSIGN(std::string normal, dfs::NormalizePath(path));
  if (normal == "/") return InvalidArgument("the path is the root directory; name one below it");
  return normal;
}

std::optional<int64_t> TomlDefinition::NextTime(int64_t after_s) const {
  return cron ? cron->Next(after_s, *options.zone) : std::nullopt;
}

Result<std::vector<Input>> TomlDefinition::Inputs(const RunContext& context) const {
  std::vector<Input> found;
  for (const InputDefinition& definition : inputs) {
    TUSK_ASSIGN(Input input, ExpandInput(definition, {context, *options.zone, parameters}));
    found.push_back(std::move(input));
  }
  return found;
}

Result<Action> TomlDefinition::Resolve(size_t step, const RunContext& context) const {
  const StepDefinition& definition = definitions.at(step);
  const TemplateScope scope{context, *options.zone, parameters};
  // A failed attempt may itself have changed the files that a condition tests, so its retries do not ask again.
  const StepRun* const state = context.run->FindStep(steps[step].name);
  const bool is_repair = state != nullptr && state->has_executed;
  for (const Condition& condition : definition.conditions) {
    if (is_repair && condition.test <= Condition::Test::kMissing) continue;
    TUSK_ASSIGN(const std::string reason, WhyFalse(condition, scope));
    if (!reason.empty()) return Action{.result = {.state = StepState::kSkipped, .message = "its condition is false: " + reason}};
  }
  Action action = definition.action;
  TUSK_ASSIGN(action.script, definition.script.Expand(scope, &action.environment));
  for (const auto& [variable, value] : definition.environment) {
    TUSK_ASSIGN(action.environment[variable], value.Expand(scope));
  }
  for (const Template& argument : definition.arguments) {
    TUSK_ASSIGN(std::string text, argument.Expand(scope));
    if (text.starts_with('-') && !argument.text().starts_with('-') && !IsNumberText(text))
      return InvalidArgument("cannot use " + argument.text() + ": its value \"" + text + "\" would be read as an option");
    action.arguments.push_back(std::move(text));
  }
  TUSK_ASSIGN(const std::vector<Input> read,
              definition.makes.empty() ? Result<std::vector<Input>>(std::vector<Input>()) : Inputs(context));
  for (const Template& made : definition.makes) {
    TUSK_ASSIGN(std::string path, ExpandPath(made, scope));
    for (const Input& input : read) {
      if (input.kind == Input::Kind::kPath && (input.name + "/").starts_with(path + "/"))
        return InvalidArgument("the step makes " + path + ", which would remove the run's input " + input.name +
                               "; write to another path");
    }
    TUSK_TRY(CheckKeepsOtherOutputs(*this, step, path, scope));
    action.makes.push_back(std::move(path));
  }
  TUSK_TRY(CheckRepeatedHour(*this, definition, context));
  return action;
}

Status TomlDefinition::CheckProperties(const Properties& properties) const {
  for (const auto& [key, value] : properties) {
    const auto parameter = parameters.find(key);
    if (parameter == parameters.end()) {
      std::vector<std::string> known;
      for (const auto& [other, unused] : parameters) known.push_back(other);
      const std::optional<std::string> nearest = Nearest(key, known);
      return InvalidArgument("the flow has no parameter " + key +
                             (nearest ? "; did you mean " + *nearest + "?" : "; declare it under [parameters]"));
    }
    if (parameter->second.is_number && !IsNumberText(value))
      return InvalidArgument("the parameter " + key + " must be a number, as its default is, but \"" + value + "\" was given");
  }
  return OkStatus();
}

}  // namespace tusk::flow
