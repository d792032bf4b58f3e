// Types of DuckDB, of PostgreSQL's clients and of Delta Lake. Thread: any.
#pragma once

#include <cstdint>

#include <duckdb/common/types.hpp>
#include <duckdb/common/types/value.hpp>
#include "sqlgateway/execution/engine/engine.h"

namespace duckdb {
class ClientContext;
}

namespace tusk::sql::engine {

Type ClientTypeOf(const types::Type& type);
Type ClientTypeOf(const duckdb::LogicalType& type);
duckdb::LogicalType FromDelta(const std::string& delta_type);
std::optional<std::string> ToDelta(const duckdb::LogicalType& type);
// From DuckDB's own words.
duckdb::LogicalType ParseType(duckdb::ClientContext& context, const std::string& text);

// Reads a parameter with the codec of its type, and raises the codec's error. One without a known type is text.
duckdb::Value ReadParameter(duckdb::ClientContext& context, const Parameter& parameter);

}  // namespace tusk::sql::engine
