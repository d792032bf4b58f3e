// The verbs and flags of the commands of `tusk`, from the parsers that read them.
//
// Thread: main.
#pragma once

#include <vector>

#include "cluster/cli/command.h"
#include "common/base/result.h"
#include "common/cli/command_tree.h"

namespace tusk::cluster {

// Returns the flags of `tusk` itself, and only the name and summary of each command.
cli::CommandTree TreeOfProgram(const std::vector<Command>& commands);

// Returns what this program knows. That is only the name and summary if another program parses the command's arguments.
cli::CommandTree LinkedTreeOf(const Command& command);

// Also asks that other program, if it is installed.
Result<cli::CommandTree> TreeOfCommand(const Command& command);

}  // namespace tusk::cluster
