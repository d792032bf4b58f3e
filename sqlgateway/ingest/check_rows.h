// Which packed rows break a check of their table, or have a value that its column's type does not take. Thread: the engine's.
#pragma once

#include <string_view>

#include "sqlgateway/engine/engine.h"
#include "sqlgateway/ingest/rows/pack_rows.h"

namespace tusk::sql::ingest {

Result<RowErrors> CheckRows(engine::Engine& engine, const tables::Metadata& table, std::string_view entries);

}  // namespace tusk::sql::ingest
