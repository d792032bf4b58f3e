// Writes rows to a table. Values are converted to its column types, checked, and stored in uncommitted data files.
//
// Errors: PostgreSQL's, such as 23502, 23514 and 22001. Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// An open table.
struct Target {
  catalog::Relation relation;
  tables::SnapshotPtr snapshot;  // as the transaction sees it
};
Result<Target> OpenTarget(Context& context, const dialect::Name& name);
// Opens a table whose rows will change. The user must hold every one of the privileges.
Result<Target> OpenForWrite(Context& context, const dialect::Name& name, catalog::Privileges needed);
// Points the defaults of serial columns at the sequences in the table's current schema, which may have been renamed.
Target WithSequences(Target target);
// Returns the indexes of these columns, or of all columns if the list is empty. Errors: 42703 and 42701.
Result<std::vector<size_t>> PlacesOf(const Target& target, const std::vector<std::string>& columns);
// Returns the index of a column, from 0. The error suggests the most similar name.
Result<size_t> ColumnNumber(const tables::Metadata& metadata, const std::string& table, const std::string& column);

// Returns a FROM item with the rows of `files`, or of the whole table. Its columns have the types that users see, and are
// followed by tusk_file and file_row_number.
std::string RowSource(Context& context, const Target& target, const std::vector<tables::DataFile>* files = nullptr);

// Returns the value with the type of the column as users see it.
std::string AsTypeOfColumn(const tables::Field& field, const std::string& value);

// Returns the select list that converts `values` to the stored types and checks them. `values` has an expression for each
// column, where an empty one stands for the default.
std::string FittedColumns(const Target& target, const std::vector<std::string>& values);
// Returns a query with the FittedColumns of `query`, whose first columns are those of the table.
std::string FittedRows(const Target& target, const std::string& query);
// Returns the expression of the column's default.
std::string DefaultOf(const tables::Field& field);

// Older tables have serial columns without a sequence. Where `values` has no value for one, this continues from its maximum.
// The result is passed to AddChange, so that concurrent writers conflict at the commit.
bool FillNumbers(Context& context, const Target& target, std::vector<std::string>* values);
bool IsSerial(const tables::Field& field);

struct LoadQuery {
  // The query for WriteRows.
  std::string select;
  // This is passed to AddChange.
  bool depends_on_all_rows = false;
};
// Plans a load from the FROM item `source`, whose column i goes into the column `columns[i]`. Other columns get their defaults.
// If there is a condition `where` on the table's columns, only the rows that meet it are loaded.
LoadQuery PlanLoad(Context& context, const Target& target, const std::vector<size_t>& columns, const std::string& source,
                   const std::string& where = {});

struct Written {
  std::vector<tables::DataFile> files;
  uint64_t rows = 0;
  // These are set only by changed_rows.h. They are as in tables::Change.
  std::vector<tables::DataFile> readded{}, change_files{};
};
// Runs a query whose rows go into files, as jobs::CopyText describes, and returns the engine's report on those files.
using WriteRunner = std::function<Result<std::unique_ptr<engine::Rows>>(const std::string& select, const std::string& files)>;
// The Parquet writer tries a dictionary for each column of a row group. One of this size stays in the processor's cache, and is
// abandoned early if values are distinct. With the default of 24,576, a load takes 20% longer for files that are 5% smaller.
inline constexpr std::string_view kLoadOptions = ", DICTIONARY_SIZE_LIMIT 4096";
// Writes data files, which are not part of the table until they are committed. `select` returns FittedColumns.
// `more_options` are options of DuckDB's Parquet writer, each after a comma. Without a `runner`, the context's engine writes.
Result<Written> WriteRows(Context& context, const Target& target, const std::string& select, std::string_view more_options = "",
                          const WriteRunner& runner = {});

// Returns the query with a filter that fails on the first row that violates a check of the table.
Result<std::string> CheckedRows(Context& context, const Target& target, const std::string& select);

// Records the added and removed files in the transaction.
void AddChange(Context& context, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends_on_all_rows = false);

void ChangeMetadata(Context& context, const Target& target, tables::Metadata metadata, const char* operation);

// Runs a query with a small result, and returns all of its rows as text.
Result<std::vector<std::vector<engine::Cell>>> ReadAllRows(Context& context, const std::string& sql);

}  // namespace tusk::sql::warehouse
