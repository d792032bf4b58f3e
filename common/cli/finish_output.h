// The last step of a command whose standard output may be a file. Exit would drop the errors of its last write and of its close.
// Thread: the main one.
#pragma once

#include <string_view>

namespace tusk::cli {

// Returns `exit_code`, unless the command has succeeded and its output has not arrived. That is reported, and is kExitFailed.
int FinishOutput(std::string_view program, int exit_code);

}  // namespace tusk::cli
