// `tusk owned`: lists what a user owns, and hands it over. Thread: main.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::cluster {

// Returns the exit code.
int RunOwned(const std::vector<std::string>& arguments, const config::Config& config);

}  // namespace tusk::cluster
