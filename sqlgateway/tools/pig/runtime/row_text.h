// Writes rows in the format of a storer.
//
// Errors: the functions call engine::Raise.
// Thread: any.
#pragma once

#include <string>

#include <duckdb/common/types/data_chunk.hpp>
#include "sqlgateway/tools/pig/runtime/storage.h"

namespace tusk::sql::pig {

// Returns the line with the names of the fields.
std::string HeaderLine(const Storage& storage, const Schema& schema);
// Flattens the chunk, and appends its rows. Columns after those of the schema are left out, except with kChunks.
void AppendRows(const Storage& storage, const Schema& schema, duckdb::DataChunk& rows, std::string* out);

}  // namespace tusk::sql::pig
