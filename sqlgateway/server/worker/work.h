// What a statement may use while it runs, and what comes of it.
//
// Errors: SqlErrors as Status (protocol/sql_error.h).
// Thread: that of the session.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

class RemoteDatabases;  // remote_databases.h
class Stages;
struct PendingChanges;  // row_changes.h

struct CopyIn {  // where COPY FROM STDIN gets its data
  // Tells the client to begin, once; each call then gives some bytes, "" at the end. kCancelled: the client has given up.
  std::function<void(size_t columns, bool is_binary)> begin;
  std::function<std::string()> next;
};
using CopyOut = std::function<void(std::string_view bytes)>;

struct Work : warehouse::Context {
  SessionState& state;
  const std::string& text;  // of the statement
  CopyIn copy_in{};
  std::function<void(size_t columns, bool is_binary)> begin_copy_out{};
  CopyOut copy_out{};
  Stages* stages = nullptr;  // for large queries; nothing: the engine does them all
  bool apart = false;        // the rows of a query must outlive other statements
  // For a step of several, see dialect::Steps: where its changes of rows wait for those of the others, and the engine's table for what it returns.
  PendingChanges* gathered = nullptr;
  const dialect::Step* step = nullptr;
  // Tells the gateway that there is going to be a continuous view.
  std::function<void()> announce_view{};
  RemoteDatabases* remote = nullptr;
  // Whether the statement is a whole transaction.
  bool is_alone = false;
  // Such as "INSERT daily", for the names of its jobs.
  std::string command{};
};

struct Outcome {
  std::string tag;                       // of CommandComplete
  std::unique_ptr<engine::Rows> rows{};  // nothing: none come back
  bool counted = false;                  // the tag has the number of rows behind it: `count`, or as many as came back
  uint64_t count = 0;
  // The columns of `rows`. It is null if only the engine knows them.
  std::shared_ptr<const dialect::ResultColumns> columns{};

  // Tells the rows their types.
  void Describe(std::shared_ptr<const dialect::ResultColumns> described) {
    if (!rows || !described) return;
    rows->SetTypes(described->Types());
    columns = std::move(described);
  }
};

}  // namespace tusk::sql::worker
