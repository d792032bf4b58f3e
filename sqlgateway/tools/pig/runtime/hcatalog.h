// HCatLoader and HCatStorer, which read and append to Tusk's tables with the user's privileges.
//
// Errors: a Status that may carry an SQLSTATE.
// Durability: an append is one commit.
// Thread: one.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/tools/pig/runtime/executor.h"

namespace tusk::sql::pig {

// Returns the newest rows of the table, and sets their schema.
Result<InputRows> ReadTable(warehouse::Warehouse& warehouse, const std::string& name, Schema* schema);

struct TableAppend {
  dialect::Name table{};
  // The rows, with a constant for each column of the partition.
  Query query{};
  std::vector<std::string> columns{};
};
// Matches the fields to the columns by their names. `partition` is a text such as "day=2020-01-02,region=eu".
Result<TableAppend> PlanAppend(warehouse::Warehouse& warehouse, const Step& store, const std::string& partition);
// Appends the rows of CSV files. The renames happen in the same step as the commit.
Status AppendFiles(warehouse::Warehouse& warehouse, const TableAppend& append, dfs::FileSystem& files,
                   const std::vector<std::string>& paths, const std::vector<dfs::RenameStep>& renames);

}  // namespace tusk::sql::pig
