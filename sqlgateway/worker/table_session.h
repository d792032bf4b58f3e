// The SQL engine and the catalogue of a job's process, or of who moves ingested rows, as a worker of the gateway has them for a statement.
//
// Errors: sentences for the job's user; SQL's own codes are left out. Thread: one at a time.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/rowlog/record.h"
#include "sqlgateway/worker/sequences.h"
#include "sqlgateway/worker/work.h"

namespace tusk::sql {

// "shop.visits", "visits", "visits@12".
struct TableName {
  dialect::Name name;
  int64_t version = -1;  // -1: the newest
};
// kInvalidArgument.
Result<TableName> ParseTableName(const std::string& text);

class TableSession {
 public:
  // `spill_folder`: local; empty: none. With the rights of the file system's user.
  static Result<std::unique_ptr<TableSession>> Open(std::shared_ptr<dfs::FileSystem> files, const std::string& warehouse,
                                                    const std::string& spill_folder);
  TableSession(const TableSession&) = delete;

  struct Table {
    catalog::Relation relation;
    tables::SnapshotPtr snapshot;
  };
  Result<Table> Find(const TableName& name);
  void UseFiles(std::shared_ptr<dfs::FileSystem> files);  // with another user's rights from now on
  Result<tables::SnapshotPtr> MoveRows(const std::string& folder, rowlog::Position end);  // see row_log.h

  engine::Engine& engine() { return *engine_; }
  catalog::Catalog& catalog() { return catalog_; }
  worker::Transaction& transaction() { return transaction_; }
  const std::string& user() const { return state_.user; }
  void EndStatement() { sequences_.GiveBack(); }
  // For a statement whose files are called by `id`; COPY takes its data from `next`.
  worker::Work NewWork(std::string id, std::function<std::string()> next);

 private:
  TableSession(std::unique_ptr<engine::Engine> engine, std::shared_ptr<dfs::FileSystem> files, const std::string& warehouse);

  const std::unique_ptr<engine::Engine> engine_;
  catalog::Catalog catalog_;
  SessionState state_;
  worker::Transaction transaction_;
  worker::Names names_;
  worker::Sequences sequences_;       // columns may count on from one
  const std::string text_ = "a job";  // in the table's history
};

}  // namespace tusk::sql
