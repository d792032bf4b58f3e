// Builds a task's graph from the plan of a Python program (python/tusk/_runtime/plan.py).
//
// The plan is the file plan.json in the directory that the argument "program" names, and that is sent along with the stream.
// Errors: a plan that cannot be read throws, which refuses the program.
// Thread: the task's.
#pragma once

#include "mapreduce/datastream/stream_connector.h"

namespace tusk::python {

inline constexpr char kProgramArgument[] = "program";

void DefineFromPlan(stream::Environment& env);

}  // namespace tusk::python
