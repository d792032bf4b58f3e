// The tools `import` and `import-all-tables`, which copy one snapshot of a database and commit it in one step.
//
// Thread: main.
#pragma once

#include "common/cli/command_tree.h"
#include "ingest/databases/import/position.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunImport(const std::vector<std::string>& words, const config::Config& config);
// `position` is where the job's last run has ended. An incremental import goes on from there, and sets it once it has committed.
Result<cli::ExitCode> RunImportOfJob(const std::vector<std::string>& words, const config::Config& config,
                                     std::optional<Position>& position);
Result<cli::ExitCode> RunImportAllTables(const std::vector<std::string>& words, const config::Config& config);
cli::CommandTree DescribeImportTool();
cli::CommandTree DescribeImportAllTablesTool();

// Checks a command line without connecting.
Status CheckImportWords(const std::vector<std::string>& words, bool is_all_tables = false);

}  // namespace tusk::databases
