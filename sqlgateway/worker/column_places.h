// Where the columns of a result lie in tables, by the oids and numbers of pg_attribute. Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/dialect/result_columns.h"
#include "sqlgateway/warehouse/name_resolver.h"

namespace tusk::sql::worker {

struct ColumnPlace {
  uint32_t table = 0;  // 0: none
  int number = 0;      // from 1
  std::string name{};  // as the table has it
};
// As the names of the statement at hand were understood. `source`: null, if no column is a table's.
std::vector<ColumnPlace> PlacesInTables(const warehouse::NameResolver& names, const dialect::ResultColumns* source);

}  // namespace tusk::sql::worker
