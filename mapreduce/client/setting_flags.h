// The flags that pass the settings to a job binary, so that it need not find the file that they came from.
//
// A binary that was built against a release with one master refuses a list of masters, and the settings that came with such lists.
// It gets the address of the master that leads now, and does not get those settings.
//
// Thread: any but a loop's. With several masters it reads the binary, and for a released one it also asks the masters.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::mr {

// Returns "--set", "NAME=VALUE" for each setting of the DFS and of MapReduce that was given. A `binary` without a slash is looked
// for in PATH.
std::vector<std::string> SettingFlagsFor(const std::string& binary, const config::Config& config);

}  // namespace tusk::mr
