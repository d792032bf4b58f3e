// Changes the rows of a view or of its state, as part of the context's transaction. A row is identified by all of its values.
//
// Each `select` is a query of the engine that returns the table's columns in their stored types.
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

Status AppendRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select,
                  const warehouse::WriteRunner& runner = {});
Status ReplaceRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select,
                   const warehouse::WriteRunner& runner = {});
// `places` is a query for tusk_file and file_row_number of the rows that go. `select` may be empty, and is read more than once.
Status ExchangeRows(warehouse::Context& context, const warehouse::Target& table, const std::string& places,
                    const std::string& select, const warehouse::WriteRunner& runner);

// What is left of added and removed rows after equal ones have canceled each other.
struct NetChange {
  // These are FROM items, or empty if there are no such rows.
  std::string added{}, removed{};
  // A FROM item with each distinct row, and in kCopiesColumn the number of its copies, which is negative if it is removed.
  std::string counted{};
  uint64_t removed_count = 0;
  // As in KeptRows.
  uint64_t bytes = 0;
};
inline constexpr const char* kCopiesColumn = "\"tusk copies\"";
// `added` and `removed` are FROM items with the columns of the table.
Result<NetChange> NetChangeOf(ViewQueries& queries, const tables::Metadata& table, const std::string& added,
                              const std::string& removed);
// Rows that are both added and removed stay where they are. Errors: XX001 if the table lacks a row that is to be removed.
Result<NetChange> ApplyDifference(ViewQueries& queries, RowLookup& lookup, const warehouse::Target& table,
                                  const std::string& added, const std::string& removed);
// Like ReplaceRows, but it writes only the difference.
Result<NetChange> ChangeRowsTo(ViewQueries& queries, RowLookup& lookup, const warehouse::Target& table,
                               const std::string& select);

}  // namespace tusk::sql::views
