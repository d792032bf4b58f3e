// A table's name as a command line gives it: shop.visits, visits, or visits@12 for a version.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/language/dialect/name.h"

namespace tusk::sql::warehouse {

struct TableName {
  dialect::Name name;
  // The value -1 means the newest version.
  int64_t version = -1;
};

// Errors: kInvalidArgument.
Result<TableName> ParseTableName(const std::string& text);

}  // namespace tusk::sql::warehouse
