// Commits lines of CSV to a table, together with a number that tells how far their writer has come.
//
// Errors: SQL errors. 40001 means that nothing was committed, and that another attempt may succeed.
// Thread: one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql {

struct LoadedTable {
  dialect::Name name{};
  // With a key, the columns may include warehouse::kChangeTypeColumn.
  std::vector<std::string> columns{}, upsert_key{};
};

// Checks the privileges and the names of the columns, and returns the table.
Result<warehouse::Target> OpenLoadedTable(warehouse::Context& context, const LoadedTable& table);

// Returns the rows with their line ends.
std::vector<std::string_view> SplitCsvRows(std::string_view csv);

// A check finds the same errors as a commit. The data files that it writes are left to VACUUM.
enum class LoadMode { kCommit, kCheckOnly };

// Commits those of the batches, which are given by their numbers, that `writer` has not committed before.
Status LoadBatches(warehouse::Warehouse& warehouse, const LoadedTable& table, const std::string& writer,
                   const std::map<int64_t, std::string>& batches, LoadMode mode);

}  // namespace tusk::sql
