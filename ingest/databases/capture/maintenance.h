// Keeps the number of files small in tables that get two commits a second. The tables are given by their directories.
//
// Errors: SQL errors. Thread: that of the warehouse, between two batches.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/workspace.h"

namespace tusk::databases::capture {

using FilesByTable = std::map<std::string, std::set<std::string>>;

// It leaves files with many rows alone, because the next batch has to wait for it.
// `too_wide` remembers the files whose rows did not fit into memory together.
Status CompactSmallFiles(warehouse::Warehouse& warehouse, const std::vector<std::string>& folders, FilesByTable& too_wide);
// This has an engine of its own, so that it can run on another thread while batches go on.
Status VacuumTables(const std::shared_ptr<dfs::FileSystem>& files, const std::string& warehouse_path,
                    const std::set<std::string>& folders);

}  // namespace tusk::databases::capture
