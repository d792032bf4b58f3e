// The command `tusk profile`.
//
// Thread: main.
#pragma once

#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunProfile(const std::vector<std::string>& words, const config::Config& config);
std::string ProfileHelp();

}  // namespace tusk::databases
