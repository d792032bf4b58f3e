// What only the engine knows of whether rows fit their table. Thread: the engine's.
#pragma once

#include <string_view>

#include "ingest/write_api/rows/pack_rows.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::ingest {

// Sets Column::default_problem: a default is worked out when its row is moved, which must not fail.
Status TryDefaults(engine::Engine& engine, Schema* schema);

// Those that break a check, or have a value that its column's type does not take.
Result<RowErrors> CheckRows(engine::Engine& engine, const tables::Metadata& table, std::string_view entries);

}  // namespace tusk::sql::ingest
