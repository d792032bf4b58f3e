// Delta Lake's checkpoints, which are Parquet, read and written by the engine. Thread: that of the operation.
#pragma once

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::warehouse {

tables::CheckpointFormat MakeCheckpointFormat(engine::Engine& engine);

}  // namespace tusk::sql::warehouse
