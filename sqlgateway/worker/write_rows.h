// Rows into a table: values are fitted to its columns, checked, and written as data files that no log names yet.
//
// Errors: 23502, 23514, 22001 ... as PostgreSQL has them. Thread: one.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/worker/work.h"

namespace tusk::sql::worker {

struct Target {
  catalog::Relation relation;
  tables::SnapshotPtr snapshot;  // as the transaction sees it
};
Result<Target> OpenTarget(Work& work, const dialect::Name& name);
Target WithSequences(Target target);  // whose defaults find them in the table's schema, which may have another name by now
// Numbers of these columns, or of all. 42703, 42701.
Result<std::vector<size_t>> PlacesOf(const Target& target, const std::vector<std::string>& columns);
// From 0. The error offers the nearest name.
Result<size_t> ColumnNumber(const tables::Metadata& metadata, const std::string& table, const std::string& column);

// The select list that turns `values` (an expression for each column, "" where there is none: its default) into what the files hold; errors name the table.
std::string FittedColumns(const Target& target, const std::vector<std::string>& values);
std::string DefaultOf(const tables::Field& field);  // an expression

// serial in a table from before there were sequences: numbers after the highest that there is, where `values` has none. Two that do so at a time collide at the commit, and one begins anew; the answer
// is for AddChange.
bool FillNumbers(Work& work, const Target& target, std::vector<std::string>* values);
bool IsSerial(const tables::Field& field);

struct Written {
  std::vector<tables::DataFile> files;
  uint64_t rows = 0;
};
enum class Reach {
  kHere,      // the query reads what only this worker has
  kAnywhere,  // it may run as stages; the engine has met its names
};
// The writer tries a dictionary for each column of each group of rows. One of this size stays in the processor's cache, and is given up early where values
// are all different; with the writer's own, of 24,576, a load takes a fifth longer for files that are a twentieth smaller.
inline constexpr std::string_view kLoadOptions = ", DICTIONARY_SIZE_LIMIT 4096";
// `select` has the columns of the table, fitted. `more_options`: of DuckDB's writer of Parquet, each behind a comma.
Result<Written> WriteRows(Work& work, const Target& target, const std::string& select, Reach reach = Reach::kHere,
                          std::string_view more_options = "");

// Notes the change in the transaction.
void AddChange(Work& work, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends_on_all_rows = false);

void ChangeMetadata(Work& work, const Target& target, tables::Metadata metadata, const char* operation);

// All rows of a small result as text.
Result<std::vector<std::vector<engine::Cell>>> Read(Work& work, const std::string& sql);

}  // namespace tusk::sql::worker
