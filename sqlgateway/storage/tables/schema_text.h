// A table's columns as the log has them: the JSON of a struct of Spark. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

inline constexpr size_t kMaxJsonDepth = 256;  // a struct in a struct takes three

Result<std::vector<Field>> ParseSchema(std::string_view text);
std::string SchemaText(const std::vector<Field>& fields);

// The value of a field's metadata that is a text; empty: it has none of this name.
std::string FieldText(const Field& field, const std::string& key);
// The column's name in data files, in their statistics and among their partition values.
std::string PhysicalName(const Field& field);

}  // namespace tusk::sql::tables
