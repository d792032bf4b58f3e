// `tusk verify`: compares an imported table, or the tables of a subscription, with the source.
//
// Thread: main.
#pragma once

#include "common/cli/command_tree.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

// Returns kExitFindings if a table differs.
Result<cli::ExitCode> RunVerify(const std::vector<std::string>& words, const config::Config& config);
cli::CommandTree DescribeVerifyTool();

}  // namespace tusk::databases
