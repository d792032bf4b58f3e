// Rows into a table: values are fitted to its columns, checked, and written as data files that no log names yet.
//
// Errors: 23502, 23514, 22001 ... as PostgreSQL has them. Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/warehouse/context.h"

namespace tusk::sql::warehouse {

// An open table.
struct Target {
  catalog::Relation relation;
  tables::SnapshotPtr snapshot;  // as the transaction sees it
};
Result<Target> OpenTarget(Context& context, const dialect::Name& name);
// Opens a table whose rows will change. The user must hold every one of the privileges.
Result<Target> OpenForWrite(Context& context, const dialect::Name& name, catalog::Privileges needed);
Target WithSequences(Target target);  // whose defaults find them in the table's schema, which may have another name by now
// Numbers of these columns, or of all. 42703, 42701.
Result<std::vector<size_t>> PlacesOf(const Target& target, const std::vector<std::string>& columns);
// From 0. The error offers the nearest name.
Result<size_t> ColumnNumber(const tables::Metadata& metadata, const std::string& table, const std::string& column);

// Returns a FROM item with the rows of `files`, or of the whole table. Its columns have the types that users see, and are
// followed by tusk_file and file_row_number.
std::string RowSource(Context& context, const Target& target, const std::vector<tables::DataFile>* files = nullptr);

// The select list that turns `values` (an expression for each column, "" where there is none: its default) into what the files hold; errors name the table.
std::string FittedColumns(const Target& target, const std::vector<std::string>& values);
std::string DefaultOf(const tables::Field& field);  // an expression

// serial in a table from before there were sequences: numbers after the highest that there is, where `values` has none. Two that do so at a time collide at the commit, and one begins anew; the answer
// is for AddChange.
bool FillNumbers(Context& context, const Target& target, std::vector<std::string>* values);
bool IsSerial(const tables::Field& field);

struct LoadQuery {
  // The query for WriteRows. A WHERE clause may be appended.
  std::string select;
  // This is passed to AddChange.
  bool depends_on_all_rows = false;
};
// Plans a load from the FROM item `source`, whose column i goes into the column `columns[i]`. Other columns get their defaults.
LoadQuery PlanLoad(Context& context, const Target& target, const std::vector<size_t>& columns, const std::string& source);

struct Written {
  std::vector<tables::DataFile> files;
  uint64_t rows = 0;
};
// Runs a query whose rows go into files, as jobs::CopyText describes, and returns the engine's report on those files.
using WriteRunner = std::function<Result<std::unique_ptr<engine::Rows>>(const std::string& select, const std::string& files)>;
// The writer tries a dictionary for each column of each group of rows. One of this size stays in the processor's cache, and is given up early where values
// are all different; with the writer's own, of 24,576, a load takes a fifth longer for files that are a twentieth smaller.
inline constexpr std::string_view kLoadOptions = ", DICTIONARY_SIZE_LIMIT 4096";
// Writes data files, which are not part of the table until they are committed. `select` returns FittedColumns.
// `more_options` are options of DuckDB's Parquet writer, each after a comma. Without a `runner`, the context's engine writes.
Result<Written> WriteRows(Context& context, const Target& target, const std::string& select, std::string_view more_options = "",
                          const WriteRunner& runner = {});

// Notes the change in the transaction.
void AddChange(Context& context, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends_on_all_rows = false);

void ChangeMetadata(Context& context, const Target& target, tables::Metadata metadata, const char* operation);

// All rows of a small result as text.
Result<std::vector<std::vector<engine::Cell>>> ReadAllRows(Context& context, const std::string& sql);

}  // namespace tusk::sql::warehouse
