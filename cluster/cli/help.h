// `tusk --help` and `tusk help`. The functions print, and return the exit code.
//
// Thread: main.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cluster/cli/command.h"

namespace tusk::cluster {

// `words` follow `help`: a command and its verbs, or nothing for the overview. `run` executes a command line that ends with --help.
int RunHelp(const std::vector<Command>& commands, Arguments words, const std::function<int(const Arguments&)>& run);

int RefuseUnknownCommand(const std::vector<Command>& commands, const std::string& name);

}  // namespace tusk::cluster
