// The file .pig_schema, in which PigStorage and JsonStorage describe the rows of a directory.
//
// Source: ResourceSchema and DataType of Apache Pig.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/plan.h"

namespace tusk::sql::pig {

inline constexpr char kSchemaFile[] = ".pig_schema";

std::string SchemaFileText(const Schema& schema);
// Errors: kInvalidArgument.
Result<Schema> ParseSchemaFile(std::string_view json);

}  // namespace tusk::sql::pig
