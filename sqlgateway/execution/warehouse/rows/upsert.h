// Applies an ordered list of inserts, upserts and deletes by key, for the table sink of streams and for ingested changes.
//
// An upsert or a delete removes all rows that have its key at that point of the list. NULL is a key value like any other.
// Errors: those of changed_rows.h. Thread: one.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// Refuses a table with a column whose name the proposed rows of an upsert or of ON CONFLICT need for themselves.
Status CheckUpsertableColumns(const Target& target);

// Returns the shape of the list: the table's columns, all nullable because a delete needs only its key, then the position of
// the change as a bigint, and its kind as the text 'i', 'u' or 'd'.
Target ShapeOfUpserts(const Target& target);

// `select` returns the FittedColumns of that shape, and runs once. The result is recorded in the transaction.
Status UpsertRows(Context& context, const Target& target, const std::string& select, const std::vector<std::string>& key);

}  // namespace tusk::sql::warehouse
