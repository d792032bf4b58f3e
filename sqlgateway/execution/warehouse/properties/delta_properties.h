// The properties of Delta Lake that a table's owner can set in SQL, and what they require of its metadata.
//
// Errors: SqlErrors as Status. Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/base/status.h"
#include "sqlgateway/storage/tables/column_mapping.h"

namespace tusk::sql::warehouse {

// `name` begins with "delta.", in any case. An empty value resets the property. The table must have its columns.
Status SetDeltaProperty(const std::string& name, const std::string& value, tables::Metadata* metadata);

// Refuses names that differ only in letter case, which neither Delta Lake nor the engine can tell apart.
Status CheckColumnNames(const std::vector<std::string>& names);

// Call this after the last change of a table's columns or checks, and before writing rows for them. It gives new columns their
// physical names, and writes the checks for other engines. `before` is null for a new table.
Status CompleteMetadata(const tables::Metadata* before, tables::Metadata* metadata);

}  // namespace tusk::sql::warehouse
