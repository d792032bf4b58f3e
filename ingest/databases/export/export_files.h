// Finds the files of --export-dir.
//
// Thread: one.
#pragma once

#include "dfs/client/file_system.h"

namespace tusk::databases {

struct ExportFiles {
  // The path has Parquet, Avro or ORC files, or is a Delta table, so the SQL gateway reads it.
  bool is_typed = false;
  std::vector<std::string> text_files{};
};

// Leaves out names that begin with _ or a point. Fails for what an export would miss, such as text in subdirectories.
Result<ExportFiles> FindExportFiles(dfs::FileSystem& files, const std::string& path);

}  // namespace tusk::databases
