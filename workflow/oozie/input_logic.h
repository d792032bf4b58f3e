// A coordinator's <input-logic>: which of its inputs suffice for a run, and which instances the run then reads.
//
// Source: InputLogicParser, CoordInputLogicEvaluatorPhaseOne and OozieJexlInterpreter of Oozie 5.2.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "workflow/oozie/xml.h"

namespace tusk::flow::oozie {

struct InstanceState {
  std::string uri{};
  bool is_available = false;
};
// The instances of each <data-in> of <input-events>, by its name.
using EventStates = std::map<std::string, std::vector<InstanceState>>;

struct LogicResult {
  // kWaiting means that a `wait` has not yet passed. An <or> then does not try its later alternatives.
  enum class State { kUnmet, kWaiting, kMet };
  State state = State::kUnmet;
  std::vector<std::string> uris{};
};

// `condition` is an <and>, <or>, <combine> or <data-in>, whose attributes have been evaluated.
Result<LogicResult> EvaluateLogic(const Element& condition, const EventStates& events, int64_t waited_minutes);

// Returns `condition` and all conditions inside it.
std::vector<const Element*> ConditionsIn(const Element& condition);

// Refuses what EvaluateLogic could not evaluate, also in alternatives that it seldom reaches.
Status CheckLogic(const Element& condition, const EventStates& events);

}  // namespace tusk::flow::oozie
