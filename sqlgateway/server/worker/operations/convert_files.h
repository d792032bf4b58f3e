// CREATE TABLE ... WITH (convert_from = ...) makes a Delta table from a directory of files. Parquet files stay where they are and
// get a log. The rows of other formats are copied.
//
// Invariant: the statement neither changes nor deletes a file of the directory.
// Errors, thread: as in work.h.
#pragma once

#include <string_view>

#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

inline constexpr std::string_view kConvertFromOption = "convert_from";

Result<Outcome> ConvertFiles(Work& work, const dialect::CreateTable& create);

// This is in create_table.cc. If `ignores_files`, a location gets a new and empty Delta table, even if it has files.
Result<Outcome> CreateRelation(Work& work, const dialect::CreateTable& create, bool ignores_files);

}  // namespace tusk::sql::worker
