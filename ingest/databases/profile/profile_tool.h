// The command `tusk profile`.
//
// Thread: main.
#pragma once

#include "common/cli/command_tree.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunProfile(const std::vector<std::string>& words, const config::Config& config);
cli::CommandTree DescribeProfileTool();

}  // namespace tusk::databases
