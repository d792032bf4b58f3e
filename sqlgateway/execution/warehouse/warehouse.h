// Reads and writes tables without a SQL session, for jobs, streams and the ingest server.
//
// A writer opens a table, writes data files, and commits them. Files that are never committed are invisible, and VACUUM deletes
// them. The files may be written by many processes and committed by one.
//
// Errors: a Status that may carry an SQLSTATE. ToPlainStatus (protocol/sql_error.h) makes it readable.
// Durability: a change is on disk when Commit, FlushRowLog or Compact has succeeded.
// Thread: one at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/files/packed_files.h"
#include "sqlgateway/execution/warehouse/names/table_name.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/storage/rowlog/record.h"

namespace tusk::sql::warehouse {

class Warehouse {
 public:
  // Opens the warehouse in the directory `path`, with the privileges of the user of `files`.
  // The engine spills to the local directory `spill_folder`, or not at all if that is empty.
  static Result<std::unique_ptr<Warehouse>> Open(std::shared_ptr<dfs::FileSystem> files, const std::string& path,
                                                 const std::string& spill_folder);
  Warehouse(const Warehouse&) = delete;

  // Later calls have the privileges of the user of `files`.
  void UseFiles(std::shared_ptr<dfs::FileSystem> files);
  const std::string& user() const { return user_; }

  // Finds a table by its name, without reading it.
  Result<catalog::Relation> Resolve(const dialect::Name& name);
  // Reads the named version, or flushes the row log and reads the newest version. Its errors are already plain.
  Result<Target> OpenTable(const TableName& name);
  // Returns the expressions in `select_list` for each row. The result must be destroyed before the next read or write.
  Result<std::unique_ptr<engine::Rows>> Scan(const std::string& folder, tables::SnapshotPtr snapshot,
                                             std::string_view select_list);

  // Writes CSV for these columns to data files, as COPY would: it requires INSERT, and applies defaults and constraints.
  // `next` returns the next bytes, or none at the end, and may throw to abort. The files are named after `id`.
  Result<Written> WriteCsv(const dialect::Name& name, const std::vector<std::string>& columns, std::string id,
                           std::function<std::string()> next);
  // Writes rows that have already been checked (rowlog/packed_row.h) to data files, which are named after `id`.
  Result<Written> WritePacked(const std::string& folder, const tables::SnapshotPtr& snapshot, std::string id,
                              const NextPackedRows& next);
  // Commits the changes of one or more tables atomically, as tables::Commit does, and returns their new versions.
  Result<std::vector<int64_t>> Commit(const std::vector<tables::Change>& changes, const std::string& id);

  // Flushes the row log up to `end` to data files, and returns the table as it is afterwards. See row_log.h.
  Result<tables::SnapshotPtr> FlushRowLog(const std::string& folder, rowlog::Position end);
  // Compacts the table's small files, if there are enough of them. See compaction.h.
  Status Compact(const std::string& folder);

  engine::Engine& engine() { return *engine_; }
  catalog::Catalog& catalog() { return catalog_; }
  // Returns a context for the other functions of this directory. Its changes are collected until warehouse::Commit.
  Context NewContext(std::string id);

 private:
  Warehouse(std::unique_ptr<engine::Engine> engine, std::shared_ptr<dfs::FileSystem> files, const std::string& path);

  const std::unique_ptr<engine::Engine> engine_;
  catalog::Catalog catalog_;
  std::string user_, temporary_directory_, last_sequence_;
  std::map<std::string, int64_t> last_values_;
  Transaction transaction_;
  NameResolver names_;
  Sequences sequences_;
  // It is shared only so that its type can be incomplete here.
  std::shared_ptr<RowLookup> lookup_;
};

}  // namespace tusk::sql::warehouse
