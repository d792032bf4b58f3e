// Finds the rows that UPDATE, DELETE and MERGE change, and has warehouse/rows/changed_rows.h store them.
//
// The changes are first gathered in the engine's temporary table `changes` or, by a job, in files. They have the
// warehouse::ChangeColumns, and the table's columns as they will be.
// Thread: one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

inline constexpr std::string_view kChanges = "temp.main.tusk_changes";
inline constexpr std::string_view kExcluded = "temp.main.tusk_excluded";  // the new rows of INSERT ... ON CONFLICT
inline constexpr char kUpdated = 'u', kDeleted = 'd', kInserted = 'i', kKept = 'n';

// Returns the list of the two columns that identify a row of the table under this alias.
std::string RowIdentityOf(const warehouse::Target& target, const std::string& alias);
// The same under the names that they have in `changes`.
std::string PlaceOf(const warehouse::Target& target, const std::string& alias);

// The value in the type that users see of the column, under the column's name.
std::string AsColumn(const tables::Field& field, const std::string& value);

// What the steps of one statement change in a table, to be carried out together. Of a row that two of them change the first has its way, as in PostgreSQL.
struct PendingChanges {
  struct OfTable {
    warehouse::Target target;
    std::string rows, operation;  // the engine's table, with the columns of `changes`
    bool depends_on_all_rows = false;
  };
  std::vector<OfTable> tables{};
};
Status ApplyPendingChanges(Work& work, const PendingChanges& gathered);

// Carries out what is in `changes`, or gathers it; answers how many rows that were.
Result<uint64_t> ApplyChanges(Work& work, const warehouse::Target& target, const char* operation,
                              bool depends_on_all_rows = false);
struct RowChangeOptions {
  const char* operation = "";
  bool depends_on_all_rows = false;
  // Whether the query reads a temporary table of the engine, or the statement reads `changes` afterwards.
  bool needs_this_worker = false;
  // Whether the query may name an old row twice, which is an error.
  bool may_repeat_rows = false;
};
// Runs `select`, which returns the columns of `changes`, and carries the changes out. A large query runs as jobs.
// Returns the number of changed rows.
Result<uint64_t> ChangeRows(Work& work, const warehouse::Target& target, const std::string& select,
                            const RowChangeOptions& options);
// Runs a MERGE into the target in this worker, and leaves its changes in `changes`. This is defined in merge.cc.
Result<uint64_t> MergeInto(Work& work, const warehouse::Target& target, const dialect::Merge& merge,
                           bool depends_on_all_rows = false);
// RETURNING, over `changes`; afterwards the table is not needed.
Result<Outcome> Returning(Work& work, const warehouse::Target& target, const std::string& list, const std::string& alias,
                          const char* tag, uint64_t count);

// The rows of the query become the table that later steps read, see dialect::Steps.
Status KeepForSteps(Work& work, const std::string& query);

// Drops all these tables: the next user of this worker could read them. `steps`: the most that a statement had.
void ForgetChanges(engine::Engine& engine, size_t steps);

}  // namespace tusk::sql::worker
