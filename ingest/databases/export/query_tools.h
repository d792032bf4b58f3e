// The tools `eval`, `list-tables` and `list-databases`, which need no cluster unless the password is in the DFS.
//
// Thread: main.
#pragma once

#include "common/cli/command_tree.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunEval(const std::vector<std::string>& words, const config::Config& config);
Result<cli::ExitCode> RunListTables(const std::vector<std::string>& words, const config::Config& config);
Result<cli::ExitCode> RunListDatabases(const std::vector<std::string>& words, const config::Config& config);
cli::CommandTree DescribeEvalTool();
cli::CommandTree DescribeListTool();

}  // namespace tusk::databases
