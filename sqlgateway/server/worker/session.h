// A session at work: PostgreSQL's messages in, statements carried out, messages back.
//
// A statement outside of a transaction is one of its own. So are the statements of one simple query, and those of the extended protocol up to Sync.
// Thread: one.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/channel.h"
#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/insert_batch.h"
#include "sqlgateway/server/worker/locks/advisory_locks.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

using StatementPtr = std::shared_ptr<const dialect::Statement>;

class Session {
 public:
  // `use_user` gives engine and catalogue the files with the rights of this user.
  Session(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
          warehouse::Transaction& transaction, warehouse::Sequences& sequences, Channel& channel, Control& control,
          std::function<Status(const std::string& user)> use_user);

  void UseStages(Stages* stages) { stages_ = stages; }
  void UseRemoteDatabases(RemoteDatabases* remote) { remote_ = remote; }
  // The function takes and returns a Thrift message. It runs as a statement of its own.
  using Metastore = Result<std::string> (*)(Work& work, std::string_view call);
  void UseMetastore(Metastore metastore) { metastore_ = metastore; }

  void Attach(uint64_t attachment, SessionState state);
  Status DropTemporary();  // tables, views and sequences; also when the client has gone
  void Handle(Message message);
  // Whether all there is of the session is in its state.
  bool IsIdle() const { return !pending_ && cursors_.empty() && portals_.empty() && !skipping_ && locks_.empty(); }
  bool in_round() const { return pending_; }  // between the first message and ReadyForQuery
  const SessionState& state() const { return state_; }

 private:
  struct Portal {
    StatementPtr statement;
    std::vector<engine::Parameter> parameters;
    std::vector<int16_t> formats;
    std::optional<Outcome> outcome;  // once it has begun
    size_t in_chunk = 0, at = 0;     // rows of the engine's chunk, and the next of them
    uint64_t sent = 0;
  };
  struct Cursor {
    std::unique_ptr<engine::Rows> rows;
    size_t in_chunk = 0, at = 0;
    bool hold = false, ended = false;
    std::shared_ptr<const dialect::ResultColumns> columns{};
    // Whether the transaction that declared it has committed.
    bool is_committed = false;
  };

  void HandleNow(const Message& message);
  void FailUntilSync(const Status& status);
  // These are defined in session_batches.cc. HoldForBatch returns false if the message is to be handled now.
  bool HoldForBatch(const Message& message);
  void RunBatch(const InsertBatch& batch, std::span<const InsertBatch::Row> rows);
  Status InsertTogether(const InsertBatch& batch, std::span<const InsertBatch::Row> rows);

  void SimpleQuery(const std::string& text);
  void MetastoreCall(const std::string& call);
  Status ParseMessage(std::string_view body);
  Status BindMessage(std::string_view body);
  Status DescribeMessage(std::string_view body);
  Status ExecuteMessage(std::string_view body);
  void CloseMessage(std::string_view body);
  void Sync();

  Result<std::vector<StatementPtr>> Parse(const std::string& text);
  // Runs it and commits if it stands alone (`last`: no other follows in its implicit transaction). `in_parts`: other statements may run before the client
  // has had all rows.
  Result<Outcome> Execute(const StatementPtr& statement, const std::vector<engine::Parameter>& parameters, bool last,
                          bool in_parts = false);
  Result<Outcome> AnalyzeAndRun(Work& work, const dialect::Statement& statement);
  Result<Outcome> Dispatch(Work& work, const dialect::Statement& statement);
  Result<Outcome> RefreshAsOwner(Work& work, const dialect::Name& view, const dialect::ObjectStatement& refresh,
                                 const std::string& tag);
  Result<Outcome> SetStatement(const dialect::Set& set);
  Result<Outcome> DiscardStatement(const dialect::Discard& discard);
  Result<Outcome> Show(const dialect::Show& show);
  Result<Outcome> ExecutePrepared(Work& work, const dialect::Execute& execute);
  Result<Outcome> Declare(Work& work, const dialect::DeclareCursor& declare);
  Result<Outcome> FetchRows(const dialect::Fetch& fetch);
  // Returns the columns that the statement would return. `parameters` are as for AnalyzeWithParameters.
  Result<dialect::ResultColumns> DescribeStatement(const dialect::Statement& statement, std::vector<engine::Parameter> parameters,
                                                   std::vector<types::Type>* parameter_types = nullptr);
  Result<Outcome> PrepareStatement(Work& work, const dialect::Prepare& prepare);
  Work NewWork(const std::string& text, std::span<const engine::Parameter> parameters);
  Status Finish(Work& work);
  void RollBack();

  // These are defined in transaction_statements.cc.
  Result<Outcome> TransactionStatement(Work& work, const dialect::Transaction& change, const std::string& tag);
  Result<Outcome> EndStatement(Work& work, const dialect::Transaction& change);
  Result<Outcome> SavepointStatement(const dialect::Transaction& change);
  // Whether the setting is the isolation level or the access mode, or the default of one. SetMode changes those.
  static bool IsTransactionMode(std::string_view setting);
  Status SetMode(const std::string& name, const std::optional<std::string>& value, bool is_local);
  void FixModes();
  // Precedes a statement that uses tables. It takes the transaction's snapshot if that is due.
  Status BeginQuery(bool is_alone, bool may_retake_snapshot);
  // Returns to a Transaction::Mark.
  Status RestoreChanges(const std::string& mark, bool with_settings);
  // Undoes the transaction's changes of settings, from the one at index `first`.
  void UndoSettings(size_t first, bool only_local);
  void EndTransaction(bool is_committed);

  // Returns the columns of rows that only the engine or the worker has described, unless `described` is set.
  static dialect::ResultColumns ColumnsOf(const engine::Rows& rows, const dialect::ResultColumns* described);
  static dialect::ResultColumns ColumnsOf(const std::vector<engine::Column>& columns);
  // Sends RowDescription, or NoData if there are no columns.
  void SendColumns(const dialect::ResultColumns& columns, const std::vector<int16_t>& formats);
  // Rows of an outcome, at most `most`; false: more wait.
  Result<bool> SendRows(Outcome& outcome, size_t* in_chunk, size_t* at, uint64_t* sent, uint64_t most);
  bool IsStoppedAtFlush();
  void Complete(const Outcome& outcome, uint64_t sent);
  void SendError(const Status& status);
  void SendNotices(Work& work);
  CopyIn CopyFromClient();

  // While the rows of an InsertBatch run as one statement, this is the text that the client has sent.
  const std::string* batched_text_ = nullptr;
  engine::Engine& engine_;
  catalog::Catalog& catalog_;
  warehouse::NameResolver& names_;
  SessionState& state_;
  warehouse::Transaction& transaction_;
  warehouse::Sequences& sequences_;
  Channel& channel_;
  Control& control_;
  const std::function<Status(const std::string& user)> use_user_;
  AdvisoryLocks locks_{names_, state_, control_};

  Stages* stages_ = nullptr;
  RemoteDatabases* remote_ = nullptr;
  Metastore metastore_ = nullptr;
  uint64_t attachment_ = 0;
  bool pending_ = false;        // messages since the last ReadyForQuery
  bool implicit_ = false;       // a transaction that nobody began is open
  bool skipping_ = false;       // until Sync, after an error
  bool has_committed_ = false;  // the statement at hand, or may have
  bool copying_out_ = false;    // COPY data has gone to the client
  bool copying_ = false;        // the client sends data
  bool has_changes_ = false;    // the engine may have rows of a change
  size_t steps_ = 0;            // of the statement that made them
  warehouse::RowLookup lookup_{{.is_for_writers = true}};
  InsertBatch inserts_;
  std::map<std::string, Portal> portals_;
  std::map<std::string, Cursor> cursors_;
  std::map<std::string, std::vector<StatementPtr>> parsed_;
};

}  // namespace tusk::sql::worker
