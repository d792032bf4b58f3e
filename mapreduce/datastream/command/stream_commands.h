// `tusk stream`: submit, list, status, why-stuck, savepoint, stop, restart, logs.
//
// Exit codes: common/cli/command_line.h. Thread: main only.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::mr {

// `args`: what follows `tusk stream`. Prints; returns the exit code.
int RunStream(std::vector<std::string> args, const config::Config& config);

}  // namespace tusk::mr
