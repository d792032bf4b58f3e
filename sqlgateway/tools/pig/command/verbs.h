// The verbs of Pig's shell that work on files, and `sh`. `fs` runs the verbs of `tusk dfs`.
//
// Thread: main.
#pragma once

#include "sqlgateway/tools/pig/runtime/runner.h"
#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

// Refuses an unknown verb or a wrong number of words, without running anything.
Status CheckVerb(const syntax::Statement& verb);

// The verb has passed CheckVerb. `exec` and `quit` do nothing here.
Status RunVerb(const syntax::Statement& verb, Runner& runner);

}  // namespace tusk::sql::pig
