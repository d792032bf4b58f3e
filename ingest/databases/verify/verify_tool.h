// `tusk verify`: compares an imported table, or the tables of a subscription, with the source.
//
// Thread: main.
#pragma once

#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

// Returns kExitFindings if a table differs.
Result<cli::ExitCode> RunVerify(const std::vector<std::string>& words, const config::Config& config);
std::string VerifyHelp();

}  // namespace tusk::databases
