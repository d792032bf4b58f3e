// The tools `import` and `import-all-tables`, which copy one snapshot of a database and commit it in one step.
//
// Thread: main.
#pragma once

#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunImport(const std::vector<std::string>& words, const config::Config& config);
Result<cli::ExitCode> RunImportAllTables(const std::vector<std::string>& words, const config::Config& config);
std::string ImportHelp();
std::string ImportAllTablesHelp();

// Checks a command line without connecting.
Status CheckImportWords(const std::vector<std::string>& words, bool is_all_tables = false);

}  // namespace tusk::databases
