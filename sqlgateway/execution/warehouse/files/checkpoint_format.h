// Delta Lake's checkpoints, which are Parquet, read and written by the engine. Thread: that of the operation.
#pragma once

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::warehouse {

// `files_of` returns the files with which the log of a table is read and written. Without it, or if it returns null, they are the engine's.
using FilesOfLog = std::function<std::shared_ptr<dfs::FileSystem>(const std::string& folder)>;
tables::CheckpointFormat MakeCheckpointFormat(engine::Engine& engine, FilesOfLog files_of = nullptr);

}  // namespace tusk::sql::warehouse
