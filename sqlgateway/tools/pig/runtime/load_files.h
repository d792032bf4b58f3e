// Finds the files of a LOAD, and the schema that is stored beside them.
//
// Errors: those of the file system; kNotFound if a location matches nothing.
// Thread: any.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/tools/pig/runtime/executor.h"
#include "sqlgateway/tools/pig/runtime/split_reader.h"

namespace tusk::sql::pig {

// Each location is an absolute path or pattern. As in Pig, a file that two of them name is read twice.
Result<InputRows> ListLoad(dfs::FileSystem& files, const std::vector<std::string>& locations, ScanSpec spec);

// Returns no fields if the first location has no .pig_schema, or does not exist yet.
Result<Schema> ReadSchemaFile(dfs::FileSystem& files, const std::vector<std::string>& locations);

}  // namespace tusk::sql::pig
