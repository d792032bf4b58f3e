// Uses the context's index from key to row for upserts and enforced keys. That index has only the columns of the key.
//
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"

namespace tusk::sql::warehouse {

// Returns a FROM item with the key's stored columns, tusk_file and file_row_number of the rows in these files whose keys are in
// `wanted`, a FROM item with such columns. NULL matches NULL. Returns nothing if an index cannot help.
Result<std::optional<std::string>> FindRowsByKey(TemporaryTables& kept, const Target& target,
                                                 const std::vector<tables::DataFile>& files, const std::vector<std::string>& key,
                                                 const std::string& wanted);

}  // namespace tusk::sql::warehouse
