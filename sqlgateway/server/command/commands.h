// The SQL gateway's commands of the `tusk` binary: the daemon (start, serve until SIGTERM, stop), and lines for its file of users.
//
// Thread: main, before any other thread exists. Returns the exit code (common/cli/command_line.h).
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::sql {

int RunSqlGateway(const config::Config& config);
int RunSqlPassword(const std::vector<std::string>& arguments, const config::Config& config);

}  // namespace tusk::sql
