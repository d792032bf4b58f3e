// `tusk sql`: SQL over tables in the DFS, for people at a terminal and for scripts.
//
// Exit codes, as psql's: 0 done; 1 the shell cannot start, or cannot write; 2 no connection; 3 a statement of a script failed.
// Thread: main.
#pragma once

#include <string>
#include <vector>

#include "common/base/status.h"
#include "common/config/config.h"
#include "sqlgateway/tools/shell/flags.h"

namespace tusk::sql::shell {

int RunSql(std::vector<std::string> arguments);
// `tusk hive`, whose exit codes are beeline's: 1 if it cannot start, and 2 without a connection or after a statement has failed.
int RunHiveShell(std::vector<std::string> arguments);
// `tusk load`, whose exit codes are those of common/cli/exit_code.h.
int RunLoad(std::vector<std::string> arguments);

// Returns what --conf and --set say.
Result<config::Config::Sources> ConfigSourcesOf(const SqlFlags& flags);
// Finds out where the gateway is, and what it takes for a password.
Status FindGateway(const SqlFlags& flags, Target* target);
Status FindGateway(const config::Config& config, Target* target);

}  // namespace tusk::sql::shell
