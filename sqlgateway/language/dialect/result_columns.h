// The columns of the rows that a statement returns, as a RowDescription tells them to a client.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/values/types/type.h"

namespace tusk::sql::dialect {

struct ResultColumn {
  std::string name{};
  types::Type type{};
  // The column of a table or view that it shows unchanged, as in pg_attribute. Both are 0 for a computed one.
  uint32_t table = 0;
  int number = 0;
};

struct ResultColumns {
  std::vector<ResultColumn> columns{};

  std::vector<types::Type> Types() const {
    std::vector<types::Type> all;
    for (const ResultColumn& column : columns) all.push_back(column.type);
    return all;
  }
};

}  // namespace tusk::sql::dialect
