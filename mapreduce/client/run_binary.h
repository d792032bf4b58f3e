// Becomes a program of the user's in its client role, with the settings that this command was given.
//
// Thread: main. Returns only if the program cannot be run, with the exit code.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::mr {

// Returns the command line of such a program.
std::vector<std::string> WordsFor(const std::string& binary, const std::vector<std::string>& arguments,
                                  const config::Config& config);

int RunBinary(const std::string& command, const std::string& binary, const std::vector<std::string>& arguments,
              const config::Config& config);

}  // namespace tusk::mr
