// An external table as jobs and streams read it: a list of files, and a query for the rows of any share of them.
//
// Errors: plain ones. kInvalidArgument: the table or its columns do not fit the program.
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/api/columns.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql {

struct ExternalRows {
  engine::TableData files{};
  // It returns the fields' columns, and calls the files `share`.
  std::string sql{};

  // Returns `files` with only these of them.
  engine::TableData Only(std::vector<tables::DataFile> share) const;
};

// Returns nullopt if the name is not that of an external table. If `is_followed`, there may be no files yet, and those that are
// still being written have a range that ends at 0.
Result<std::optional<ExternalRows>> PlanExternalRows(warehouse::Warehouse& warehouse, const std::string& name,
                                                     const std::vector<RowField>& fields, bool is_followed);

}  // namespace tusk::sql
