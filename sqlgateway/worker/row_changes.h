// UPDATE, DELETE and MERGE: Parquet files do not change, so those with rows that do are written anew, and the others stay.
//
// What changes is first gathered in the engine's temporary table `changes`: the place of the old row (kFile, kRow; NULL: there was none), kKind, and the
// table's columns as they will be.
// Thread: one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/warehouse/write_rows.h"
#include "sqlgateway/worker/work.h"

namespace tusk::sql::worker {

inline constexpr std::string_view kChanges = "temp.main.tusk_changes", kFile = "tusk_old_file", kRow = "tusk_old_row",
                                  kKind = "tusk_kind";
inline constexpr std::string_view kExcluded = "temp.main.tusk_excluded";  // the new rows of INSERT ... ON CONFLICT
inline constexpr char kUpdated = 'u', kDeleted = 'd', kInserted = 'i', kKept = 'n';

// "alias.tusk_file AS ..., alias.file_row_number AS ...".
std::string PlaceOf(const std::string& alias);

// The value in the type that users see of the column, and under its name.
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
// merge.cc; `merge` is about the target.
Result<uint64_t> MergeInto(Work& work, const warehouse::Target& target, const dialect::Merge& merge,
                           bool depends_on_all_rows = false);
// RETURNING, over `changes`; afterwards the table is not needed.
Result<Outcome> Returning(Work& work, const std::string& list, const std::string& alias, const char* tag, uint64_t count);

// The rows of the query become the table that later steps read, see dialect::Steps.
Status KeepForSteps(Work& work, const std::string& query);

// Drops all these tables: the next user of this worker could read them. `steps`: the most that a statement had.
void ForgetChanges(engine::Engine& engine, size_t steps);

}  // namespace tusk::sql::worker
