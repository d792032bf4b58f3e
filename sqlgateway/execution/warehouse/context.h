// What one operation on tables may use: a statement of a SQL session, a flush of a row log, or the write of a job's task.
//
// Errors: a Status with PostgreSQL's SQLSTATE (protocol/sql_error.h).
// Thread: that of the operation.
#pragma once

#include <functional>
#include <future>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

class RowLookup;  // row_lookup.h

struct Context {
  engine::Engine& engine;
  catalog::Catalog& catalog;
  NameResolver& names;
  Transaction& transaction;
  const std::string& user;
  // Identifies this attempt. Its data files and its commit are named after it.
  std::string id;
  // The values of $1, $2 and so on in the operation's queries.
  std::span<const engine::Parameter> parameters{};
  // If set, it is called before the step of a commit that cannot be undone. The operation must not be retried afterwards.
  std::function<void()> committing{};
  // If set, it is called after a commit for each table that has many small files.
  std::function<void(const TableChange& table)> needs_compaction{};
  // Stores the transaction's remote catalog. Only a SQL session can have one.
  std::function<Status()> store_remote_catalog{};
  // Notices and warnings for the user, which do not fail the operation.
  std::vector<SqlError> notices{};
  // See analyzer::Options.
  bool has_loose_types = false;
  // Whether what fails only for want of loose types is analyzed with them, and gets a warning.
  bool falls_back_to_loose_types = false;
  // It is set for an INSERT that is committed with this context as soon as it has run. A small data file is then stored in the
  // background, and this receives the outcome. Whoever reads or commits the file calls AwaitDataFile first.
  std::shared_ptr<std::shared_future<Status>> background_file{};
  // Whether the tables that `names` has seen are those of one SQL statement, whose changes are committed next.
  bool is_statement = false;
  // If set, upserts and enforced keys use and keep its indexes.
  RowLookup* lookup = nullptr;
  // Returns the statement as the logs of tables keep it. Only a SQL session sets it.
  std::function<std::string()> statement_for_log{};

  bool HasBackgroundFile() const { return background_file && background_file->valid(); }
  Status AwaitDataFile() const { return HasBackgroundFile() ? background_file->get() : OkStatus(); }
  void Notice(std::string message) { notices.push_back({"00000", std::move(message)}); }
};

}  // namespace tusk::sql::warehouse
