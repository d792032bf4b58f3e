// The keys of INSERT ... ON CONFLICT, and which of the proposed rows in kExcluded repeat one.
//
// Errors: SQL errors. Thread: that of the statement.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {

// Its expressions are in the engine's dialect, and name columns without a table.
struct ConflictKey {
  tables::Index index{};
  std::vector<std::string> values{};
  // Whether a row has the key: it is in a partial index, and has no NULL that makes it distinct. This is never NULL.
  std::string applies{};
};
using ConflictKeys = std::vector<ConflictKey>;

// Translates an expression for the engine. If `alias` is not empty, the columns are those of that row.
Result<std::string> ExpressionOfIndex(Work& work, const tables::Metadata& metadata, const std::string& text,
                                      const std::string& alias = {});
// Returns the keys that the clause is about. Errors: 42P10 and 42704.
Result<ConflictKeys> ConflictKeysOf(Work& work, const warehouse::Target& target, const dialect::Conflict& conflict);
// Returns the condition that the row `alias` and the row `excluded` have a key in common.
Result<std::string> HaveAKeyInCommon(Work& work, const tables::Metadata& metadata, const ConflictKeys& keys,
                                     const std::string& alias);
Result<bool> HasRepeatedKey(Work& work, const ConflictKeys& keys);
// Keeps the rows up to the first that repeats a key, at which PostgreSQL stops.
Status DropRowsAfterRepeatedKey(Work& work, const ConflictKeys& keys);
// Keeps the rows that DO NOTHING would insert if they came one after the other.
Status DropConflictingRows(Work& work, const warehouse::Target& target, const ConflictKeys& keys);

}  // namespace tusk::sql::worker
