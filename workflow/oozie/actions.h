// Translates an action of Oozie into a script of Tusk's commands. Every value is one quoted word of that script.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "workflow/oozie/application.h"

namespace tusk::flow::oozie {

struct EvaluatedAction {
  Element body{};
  // Those of <global>, <job-xml> and <configuration> together.
  Properties configuration{};
  std::string directory{};  // Of the workflow.xml.
  // The DFS paths of the files in the application's lib directory.
  std::vector<std::string> libraries{};
  // Its workflow calls hadoop:counters.
  bool keeps_counters = false;
};

// Refuses by name what cannot be obeyed. It passes over what is unknown (value.h).
Result<Action> TranslateAction(const EvaluatedAction& action, const Application& application);

// Returns an action that deletes these DFS paths.
Action CleanupAction(const std::vector<std::string>& paths);

// Returns the counters that a map-reduce action has printed, for ParseCounters, or an empty text.
std::string CountersReportOf(const StepResult& result);

// Gives the result of a translated action Oozie's error code, decides whether Oozie would retry it, and reads its captured output.
void InterpretAction(std::string_view kind, StepResult* result);

}  // namespace tusk::flow::oozie
