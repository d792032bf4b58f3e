#include "workflow/oozie/input_logic.h"

#include <set>

#include "common/base/try.h"
#include "workflow/oozie/value.h"

namespace tusk::flow::oozie {
namespace {

using LogicState = LogicResult::State;

// The attributes `min` and `wait`. -1 means that none is given.
struct LogicLimits {
  int64_t min = -1, wait_minutes = -1;
};

Result<int64_t> LogicLimit(const Element& condition, const char* name, int64_t inherited) {
  const std::string given = condition.Attribute(name);
  if (given.empty()) return inherited;
  const Result<int64_t> limit = ToInteger(given);
  if (!limit.ok() || *limit < 0) return condition.Refuse(std::string(name) + "=\"" + given + "\" is not a whole number from 0");
  return limit;
}

// Takes each instance from the first of these <data-in>s that has it.
Result<LogicResult> EvaluateSources(const std::vector<const Element*>& sources, const EventStates& events, LogicLimits limits,
                                    int64_t waited_minutes) {
  std::vector<const std::string*> chosen;
  for (const Element* source : sources) {
    const auto event = events.find(source->Attribute("dataset"));
    if (event == events.end())
      return source->Refuse("<input-events> has no <data-in> with the name " + source->Attribute("dataset"));
    const std::vector<InstanceState>& instances = event->second;
    if (source == sources.front()) chosen.resize(instances.size());
    if (instances.size() != chosen.size()) return source->Refuse("the inputs of <combine> need the same number of instances");
    for (size_t i = 0; i < chosen.size(); ++i) {
      if (chosen[i] == nullptr && instances[i].is_available) chosen[i] = &instances[i].uri;
    }
  }
  LogicResult result{.state = LogicState::kMet};
  for (const std::string* uri : chosen) {
    if (uri != nullptr) result.uris.push_back(*uri);
  }
  if (result.uris.size() == chosen.size()) return result;
  if (waited_minutes < limits.wait_minutes) return LogicResult{.state = LogicState::kWaiting};
  if (limits.min >= 0 && result.uris.size() >= static_cast<size_t>(limits.min)) return result;
  return LogicResult();
}

Result<LogicResult> EvaluateCondition(const Element& condition, const EventStates& events, LogicLimits limits,
                                      int64_t waited_minutes) {
  const bool is_input = condition.name == "data-in";
  TUSK_ASSIGN(limits.min, LogicLimit(condition, "min", limits.min));
  // `min` reaches all inputs below its element, but `wait` only those directly inside it.
  TUSK_ASSIGN(limits.wait_minutes, LogicLimit(condition, "wait", is_input ? limits.wait_minutes : -1));
  if (is_input) return EvaluateSources({&condition}, events, limits, waited_minutes);
  if (condition.name == "combine") return EvaluateSources(condition.All("data-in"), events, limits, waited_minutes);
  const bool is_or = condition.name == "or";
  LogicResult all{.state = is_or ? LogicState::kUnmet : LogicState::kMet};
  for (const Element& part : condition.children) {
    TUSK_ASSIGN(LogicResult result, EvaluateCondition(part, events, limits, waited_minutes));
    if (result.state != all.state) return result;
    // Oozie lists the instances of a later part first.
    all.uris.insert(all.uris.begin(), result.uris.begin(), result.uris.end());
  }
  return all;
}

}  // namespace

Result<LogicResult> EvaluateLogic(const Element& condition, const EventStates& events, int64_t waited_minutes) {
  return EvaluateCondition(condition, events, {}, waited_minutes);
}

std::vector<const Element*> ConditionsIn(const Element& condition) {
  std::vector<const Element*> all{&condition};
  for (size_t next = 0; next < all.size(); ++next) {
    for (const Element& part : all[next]->children) all.push_back(&part);
  }
  return all;
}

Status CheckLogic(const Element& condition, const EventStates& events) {
  std::set<std::string> names;
  for (const Element* part : ConditionsIn(condition)) {
    const std::string name = part->Attribute("name");
    if (!name.empty() && !names.insert(name).second) return part->Refuse("two conditions have the name " + name);
    const bool is_combine = part->name == "combine";
    if (part->name != "data-in" && part->children.size() < (is_combine ? 2 : 1))
      return part->Refuse("<" + part->name + "> needs at least " + (is_combine ? "two inputs" : "one condition"));
    TUSK_TRY(EvaluateLogic(*part, events, 0).status());
  }
  return OkStatus();
}

}  // namespace tusk::flow::oozie
