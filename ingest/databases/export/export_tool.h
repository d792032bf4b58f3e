// The tool `export`: writes files or a table of Tusk to a table of another database, in one transaction.
//
// Recovery: none is needed, because the database rolls back if the program is killed.
// Thread:   main.
#pragma once

#include "ingest/databases/export/export_options.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunExport(const std::vector<std::string>& words, const config::Config& config);

}  // namespace tusk::databases
