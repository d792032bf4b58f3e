// The functions of a workflow's expressions: wf:, fs:, hadoop:counters and timestamp.
//
// Thread: that of RunContext::files.
#pragma once

#include <string>

#include "workflow/oozie/application.h"
#include "workflow/oozie/expression.h"

namespace tusk::flow::oozie {

struct WorkflowFacts {
  std::string name{}, app_path{};
  // What the names of its steps begin with, which is empty unless it is a sub-workflow.
  std::string prefix{};
  const Element* root = nullptr;
  // Without a context, what depends on the run is unknown.
  const RunContext* context = nullptr;
};

// The scope refers to `application` and to the context.
Scope WorkflowScope(const Properties& properties, const WorkflowFacts& facts, const Application& application);

}  // namespace tusk::flow::oozie
