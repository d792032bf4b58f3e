// What a script uses of the machine on which `tusk pig` runs: files of statements, commands, and standard output.
//
// Thread: main.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/tools/pig/parser/parser.h"

namespace tusk::sql::pig {

// Reads local files, and runs the commands of parameters with bash, as Pig does.
ScriptHost LocalScriptHost();
// Returns at most kMaxScriptBytes + 1 bytes.
Result<std::string> ReadScriptBytes(int descriptor, const std::string& name);

// Runs the command of `sh`, with this process's output.
Status RunShellVerb(const std::string& command);

Status WriteStandardOutput(std::string_view bytes);

}  // namespace tusk::sql::pig
