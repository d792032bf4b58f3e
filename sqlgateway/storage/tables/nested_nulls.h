// A schema can forbid NULL within a column's values: by containsNull, valueContainsNull, and nullable of a struct's fields.
//
// Source: the Delta transaction log protocol, "Schema Serialization Format".
// Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Returns a condition in the engine's dialect that is false for a value with a forbidden NULL, or an empty text if none is forbidden.
std::string NestedNotNullCondition(const Field& field);

}  // namespace tusk::sql::tables
