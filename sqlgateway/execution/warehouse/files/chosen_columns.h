// Combines the columns that a user has declared for an external table with the others, which are inferred from its files.
//
// Errors: 42703 for a declared column that the files lack.
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/catalog/definition.h"

namespace tusk::sql::warehouse {

// Puts each chosen column in the place of its namesake. Returns the value of the option strict_types that names the others.
Result<std::string> ReplaceInferredColumns(const std::vector<catalog::DefinedColumn>& chosen,
                                           std::vector<catalog::DefinedColumn>* columns);

}  // namespace tusk::sql::warehouse
