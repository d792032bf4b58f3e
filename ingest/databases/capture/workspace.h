// The uncommitted work of one batch in the warehouse: creating a subscription's tables, and reading text into them.
//
// Errors: SQL errors. Thread: one.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/key_indexes.h"
#include "ingest/databases/capture/view_columns.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::databases::capture {

namespace engine = sql::engine;
namespace tables = sql::tables;
namespace warehouse = sql::warehouse;

inline constexpr const char* kSubscriptionOperation = "STREAMING UPDATE";
inline constexpr const char* kChangeDataFeedProperty = "delta.enableChangeDataFeed";

// A column without a name for each type that has been resolved. It outlives the batches.
using FieldsByType = std::map<std::string, tables::Field>;

class Workspace {
 public:
  Workspace(warehouse::Warehouse& warehouse, FieldsByType& known_types, KeyIndexes& indexes);
  // Deletes the files that were written, unless a commit was tried.
  ~Workspace();
  Workspace(const Workspace&) = delete;

  warehouse::Context& context() { return context_; }
  KeyIndexes& indexes() { return indexes_; }

  Result<std::vector<tables::Field>> FieldsOf(const std::vector<SourceColumn>& columns);
  // Returns the table as the batch has left it so far, or nothing if there is no relation of this name.
  Result<std::optional<warehouse::Target>> Find(const TableName& name);
  Result<warehouse::Target> Reload(const warehouse::Target& table);
  // Also creates the schema if there is none.
  Result<warehouse::Target> Create(const TableName& name, tables::Metadata metadata);
  Status CreateSchemaIfMissing(const std::string& schema);
  // Call this before any change of the table's columns. The views on it follow at the commit.
  void NoteColumnNames(const warehouse::Target& table, const std::map<std::string, std::string>& new_names);
  void RemoveAllRows(const warehouse::Target& table);
  // As in warehouse::ChangedRows.
  void ExpectMoreChanges(bool expects) { expects_more_ = expects; }
  // `rows` is as in warehouse::ChangedRows. `old_values` is a select list with the columns that those rows had before.
  Status StoreChangedRows(const warehouse::Target& table, const std::string& rows, const std::string& old_values);

  // Runs `use` with a query that returns lines of COPY's text format in the stored types of the table's columns.
  Status WithTextRows(const warehouse::Target& table, std::string_view lines,
                      const std::function<Status(const std::string& select)>& use);
  // Returns the name of a temporary table with the query's rows. The next call with the same `name` replaces it.
  Result<std::string> Keep(const std::string& name, const std::string& select);

  // Notes the files that the batch has added, and deletes those among them that it has since replaced or discarded.
  void DeleteReplacedFiles();
  // Takes back all changes of the table.
  void Discard(const TableName& name);
  // Returns the directories of the tables that have changed.
  Result<std::vector<std::string>> Commit(const std::vector<dfs::RenameStep>& state_moves);

 private:
  // Whether these changes can be added to the change files that the batch has written so far.
  Result<bool> ExtendsFeed(const warehouse::Target& table, const std::string& rows);

  warehouse::Context context_;
  FieldsByType& known_types_;
  KeyIndexes& indexes_;
  bool expects_more_ = false;
  std::map<TableName, ColumnNames> column_names_;
  std::set<std::string> written_files_, temporary_tables_;
};

// One file at a time needs no more memory than writing that file did. Only files with very few rows share a group.
std::vector<std::vector<tables::DataFile>> GroupsOfFewRows(const std::vector<tables::DataFile>& files,
                                                           const std::function<uint64_t(const tables::DataFile&)>& rows_of);

// Returns a shape for WithTextRows.
warehouse::Target WithFields(const warehouse::Target& table, std::vector<tables::Field> fields);

// Whether the error is about a table or its values, so that it would come again.
bool IsErrorOfTable(const Status& status);

}  // namespace tusk::databases::capture
