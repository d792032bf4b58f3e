#include "workflow/model/run.h"

#include <algorithm>

namespace tusk::flow {

std::string_view NameOf(RunState state) {
  constexpr std::string_view kNames[] = {"waiting", "queued", "running", "succeeded", "failed", "killed", "timed_out", "skipped"};
  return kNames[static_cast<size_t>(state)];
}

std::string_view NameOf(StepState state) {
  constexpr std::string_view kNames[] = {"pending",   "running", "stopping", "retrying",
                                         "succeeded", "failed",  "killed",   "skipped"};
  return kNames[static_cast<size_t>(state)];
}

std::string_view NameOf(RunCause cause) {
  constexpr std::string_view kNames[] = {"schedule", "manual", "backfill"};
  return kNames[static_cast<size_t>(cause)];
}

const StepRun* Run::FindStep(std::string_view name) const {
  const auto found = std::find_if(steps.begin(), steps.end(), [name](const StepRun& step) { return step.name == name; });
  return found == steps.end() ? nullptr : &*found;
}

std::string UnmetCondition(std::string_view text) { return "/(needs " + std::string(text) + ")"; }

std::optional<std::string> ConditionOf(const Input& input) {
  constexpr std::string_view kBegin = "/(needs ";
  if (!input.name.starts_with(kBegin) || !input.name.ends_with(')')) return std::nullopt;
  return input.name.substr(kBegin.size(), input.name.size() - kBegin.size() - 1);
}

}  // namespace tusk::flow
