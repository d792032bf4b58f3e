// The tool `job`: saves imports and exports as files in the user's home directory of the DFS, and runs them.
//
// Thread: main.
#pragma once

#include "ingest/databases/export/saved_job.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {

Result<cli::ExitCode> RunJob(const std::vector<std::string>& words, const config::Config& config);

}  // namespace tusk::databases
