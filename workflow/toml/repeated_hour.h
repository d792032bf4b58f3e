// When a zone's clocks go back, ${hour} and its like have the same value for two different hours. This check keeps the run for the
// second hour from replacing what the run for the first has written.
//
// Thread: pure functions.
#pragma once

#include "workflow/toml/toml_definition.h"

namespace tusk::flow {

// Errors: kInvalidArgument if a path that the step makes, or its whole query or import, names a repeated hour and equals that of a
// run for the first hour. Runs may share a text that means the same time for both, such as /totals/${day}.
Status CheckRepeatedHour(const TomlDefinition& flow, const StepDefinition& step, const RunContext& context);

}  // namespace tusk::flow
