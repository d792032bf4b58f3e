// The shell at a terminal: prompts, history, the Tab key, Ctrl-C and Ctrl-D.
//
// Thread: main.
#pragma once

#include "sqlgateway/tools/shell/session.h"

namespace tusk::sql::shell {

void RunInteractive(Session& session);

}  // namespace tusk::sql::shell
