#include "sqlgateway/server/worker/session.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <thread>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/execution/engine/rounded_values.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/former_tables.h"
#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/row_locks.h"
#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/server/worker/hive/hive.h"
#include "sqlgateway/server/worker/listed_rows.h"
#include "sqlgateway/server/worker/marked_commit.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/remote_databases.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/session_time.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/statement_texts.h"
#include "sqlgateway/server/worker/truncate_full.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/server/worker/wire.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kMaxParsed = 200;
constexpr size_t kLongToKeep = 4096;
constexpr int kSnapshotTries = 4;
constexpr int kTries = 12;  // of a statement that loses a race, and stands alone
// No statement of Hive's language has this tag.
constexpr const char* kMetastoreCallTag = "METASTORE CALL";

bool ChangesRows(const dialect::Body& body) {
  return std::holds_alternative<dialect::Insert>(body) || std::holds_alternative<dialect::Update>(body) ||
         std::holds_alternative<dialect::Delete>(body) || std::holds_alternative<dialect::Merge>(body) ||
         std::holds_alternative<dialect::Steps>(body);
}

// Such an INSERT writes its rows straight to data files, and does not read them again.
bool IsPlainInsert(const dialect::Body& body) {
  const auto* insert = std::get_if<dialect::Insert>(&body);
  return insert != nullptr && insert->returning.empty() && !insert->conflict;
}

bool ChangesData(const dialect::Body& body) {
  return ChangesRows(body) || std::holds_alternative<dialect::Truncate>(body) ||
         std::holds_alternative<dialect::CreateTable>(body) || std::holds_alternative<dialect::CreateView>(body) ||
         std::holds_alternative<dialect::CreateSequence>(body) || std::holds_alternative<dialect::AlterSequence>(body) ||
         std::holds_alternative<dialect::CreateSchema>(body) || std::holds_alternative<dialect::Drop>(body) ||
         std::holds_alternative<dialect::AlterTable>(body) || std::holds_alternative<dialect::Comment>(body) ||
         std::holds_alternative<dialect::Grant>(body) ||
         (std::holds_alternative<dialect::Copy>(body) && std::get<dialect::Copy>(body).from) ||
         (std::holds_alternative<dialect::Query>(body) && std::get<dialect::Query>(body).into);
}

bool ChangesObjects(const dialect::Body& body) {
  if (const auto* explain = std::get_if<std::shared_ptr<const dialect::Explain>>(&body))
    return (*explain)->analyze && ChangesData((*explain)->statement.body);
  const auto* object = std::get_if<std::shared_ptr<const dialect::ObjectStatement>>(&body);
  return object != nullptr && !std::holds_alternative<dialect::LockTables>((*object)->body);
}

// The others neither read nor write a table, and so do not take the transaction's snapshot.
bool UsesTables(const dialect::Body& body) {
  if (std::holds_alternative<std::shared_ptr<const dialect::ObjectStatement>>(body)) return ChangesObjects(body);
  return !std::holds_alternative<dialect::Transaction>(body) && !std::holds_alternative<dialect::Set>(body) &&
         !std::holds_alternative<dialect::Show>(body) && !std::holds_alternative<dialect::Fetch>(body) &&
         !std::holds_alternative<dialect::Deallocate>(body) && !std::holds_alternative<dialect::Discard>(body) &&
         !std::holds_alternative<dialect::Nothing>(body);
}

bool EndsFailedTransaction(const dialect::Body& body) {
  using Kind = dialect::Transaction::Kind;
  const auto* change = std::get_if<dialect::Transaction>(&body);
  return change != nullptr &&
         (change->kind == Kind::kCommit || change->kind == Kind::kRollback || change->kind == Kind::kRollbackTo);
}

// The error's position still shows the place.
Status WithoutQuotedToken(const Status& status) {
  SqlError error = FromStatus(status);
  error.message = error.message.substr(0, error.message.find(" at or near "));
  return ToStatus(error);
}

// Returns the body of CopyInResponse or CopyOutResponse.
std::string CopyResponse(size_t columns, bool is_binary) {
  std::string body(1, static_cast<char>(is_binary));
  PutShort(static_cast<int>(columns), &body);
  for (size_t i = 0; i < columns; ++i) PutShort(is_binary, &body);
  return body;
}

bool HasStrictReads(const SessionState& state) { return SettingOf(state, "tusk.strict_reads") == "on"; }

}  // namespace

Session::Session(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                 warehouse::Transaction& transaction, warehouse::Sequences& sequences, Channel& channel, Control& control,
                 std::function<Status(const std::string& user)> use_user)
    : engine_(engine),
      catalog_(catalog),
      names_(names),
      state_(state),
      transaction_(transaction),
      sequences_(sequences),
      channel_(channel),
      control_(control),
      use_user_(std::move(use_user)) {}

void Session::Attach(uint64_t attachment, SessionState state) {
  attachment_ = attachment;
  locks_.ReleaseAll();
  engine::StopProfiling();
  state_ = std::move(state);
  catalog_.UseTemporary(state_.temporary);
  portals_.clear();
  cursors_.clear();
  inserts_ = {};
  pending_ = implicit_ = skipping_ = copying_ = false;
  auto changes = warehouse::Transaction::Decode(state_.changes);
  transaction_ = changes.ok() ? std::move(*changes) : warehouse::Transaction();
  if (!changes.ok()) state_.transaction = 'E';
}

Status Session::DropTemporary() {
  if (state_.temporary.empty()) return OkStatus();
  TUSK_TRY(use_user_(state_.user));
  TUSK_TRY(catalog_.DropTemporary());
  state_.temporary.clear();
  return OkStatus();
}

void Session::Handle(Message message) {
  pending_ = true;
  if (!HoldForBatch(message)) HandleNow(message);
}

void Session::HandleNow(const Message& message) {
  if (message.type == 'S') return Sync();
  if (message.type == 'Q') {
    skipping_ = false;
    SimpleQuery(message.body.substr(0, message.body.find('\0')));
    return Sync();
  }
  if (message.type == link::kMetastoreCall) {
    MetastoreCall(message.body);
    return Sync();
  }
  if (message.type == 'H') {
    channel_.Flush();  // also of an error
    return;
  }
  // After an error, and behind the end of a COPY, messages up to the next Sync mean nothing.
  if (skipping_ || message.type == 'd' || message.type == 'c' || message.type == 'f') return;
  Status status;
  switch (message.type) {
    case 'P': status = ParseMessage(message.body); break;
    case 'B': status = BindMessage(message.body); break;
    case 'D': status = DescribeMessage(message.body); break;
    case 'E': status = ExecuteMessage(message.body); break;
    case 'C': CloseMessage(message.body); break;
    case 'F': status = Refuse(sqlstate::kNotSupported, "function calls without a statement are not supported; use SELECT"); break;
    default: status = Refuse(sqlstate::kProtocol, std::string("unknown message type ") + std::to_string(message.type)); break;
  }
  if (!status.ok()) FailUntilSync(status);
}

void Session::FailUntilSync(const Status& status) {
  SendError(status);
  RollBack();
  skipping_ = true;
}

void Session::Sync() {
  if (implicit_) {
    Work work = NewWork("", {});
    if (const Status status = Finish(work); !status.ok()) {
      SendError(status);
      RollBack();
    } else {
      SendNotices(work);
    }
    implicit_ = false;
  }
  skipping_ = false;
  sequences_.GiveBack();
  if (state_.transaction == 'I') {
    EndTransaction(true);
    portals_.clear();  // They live as long as their transaction.
  }
  state_.changes = transaction_.Encode();
  AppendReady(state_.transaction, &channel_.out());  // main flushes, with the session's state behind it
  pending_ = false;
}

void Session::RollBack() {
  // An implicit transaction is gone; one that was begun waits for its end.
  if (implicit_ || state_.transaction == 'I') {
    EndTransaction(false);
  } else {
    state_.transaction = 'E';
    locks_.EndTransaction(state_.savepoints.size());
  }
  std::erase_if(portals_, [](const auto& portal) { return portal.second.outcome.has_value(); });
}

Result<std::vector<StatementPtr>> Session::Parse(const std::string& text) {
  const bool is_hive = IsHiveSession(state_);
  if (const auto known = parsed_.find(text); known != parsed_.end() && !is_hive) return known->second;
  auto parsed = is_hive ? ParseHiveScript(text)
                        : ParseWithOverwrite(text, [this](const std::string& words) { return engine_.IsQuery(words); });
  if (!parsed.ok() && MayHavePassword(text)) return WithoutQuotedToken(parsed.status());
  if (!parsed.ok()) return is_hive ? parsed.status() : WithHiveHint(text, parsed.status());
  std::vector<StatementPtr> statements;
  for (dialect::Statement& statement : *parsed)
    statements.push_back(std::make_shared<const dialect::Statement>(std::move(statement)));
  if (parsed_.size() >= kMaxParsed) parsed_.clear();
  if (text.size() <= kLongToKeep && !is_hive) parsed_[text] = statements;
  return statements;
}

Work Session::NewWork(const std::string& text, std::span<const engine::Parameter> parameters) {
  Work work{{engine_, catalog_, names_, transaction_, state_.user, std::to_string(SecureRandom64()), parameters}, state_, text};
  work.is_statement = true;
  work.lookup = &lookup_;
  if (!text.empty()) {
    const Language language = IsHiveSession(state_) ? Language::kHive : Language::kPostgres;
    work.statement_for_log = [sent = batched_text_ != nullptr ? batched_text_ : &text, language] {
      return StatementForLog(*sent, language);
    };
  }
  work.copy_in = CopyFromClient();
  work.begin_copy_out = [this](size_t columns, bool is_binary) {
    channel_.Send('H', CopyResponse(columns, is_binary));
    copying_out_ = true;
  };
  work.copy_out = [this](std::string_view bytes) {
    channel_.Send('d', bytes);
    if (IsStoppedAtFlush()) throw std::runtime_error("the COPY is stopped");
  };
  work.committing = [this] {
    has_committed_ = true;
    channel_.Send(link::kCommitting, "");
    channel_.Flush();
  };
  work.needs_compaction = [this](const warehouse::TableChange& table) {
    const auto relation = catalog_.Find(table.schema, table.name);
    if (!relation.ok() || !*relation) return;  // somebody has renamed it
    ByteWriter body;
    for (const std::string* part : {&table.schema, &table.name, &(*relation)->owner}) body.Text(*part);
    channel_.Send(link::kNeedsCompaction, body.view());
  };
  work.announce_view = [this] { control_.Ask(link::kAskViews, ""); };
  work.stages = stages_;
  work.remote = remote_;
  work.store_remote_catalog = [this] { return remote_->StoreCatalog(); };
  const std::optional<std::string> loose_types = SettingOf(state_, "tusk.loose_types");
  work.has_loose_types = loose_types == "on";
  work.falls_back_to_loose_types = loose_types == "warn";
  return work;
}

CopyIn Session::CopyFromClient() {
  return {[this](size_t columns, bool is_binary) {
            channel_.Send('G', CopyResponse(columns, is_binary));
            channel_.Flush();
            copying_ = true;
          },
          [this]() -> std::string {
            while (copying_) {
              auto message = channel_.Read();
              if (!message || message->type == 'X') std::_Exit(0);  // nobody is left to copy for
              if (message->type == 'd' && !message->body.empty()) return std::move(message->body);
              if (message->type == 'c') copying_ = false;
              if (message->type == 'f') {
                copying_ = false;
                throw std::runtime_error("COPY from stdin failed: " + message->body.substr(0, message->body.find('\0')));
              }
            }
            return {};
          }};
}

void Session::SimpleQuery(const std::string& text) {
  auto statements = Parse(text);
  if (!statements.ok()) return SendError(statements.status()), RollBack();
  if (statements->empty()) return channel_.Send('I', "");
  for (size_t i = 0; i < statements->size(); ++i) {
    const StatementPtr& statement = (*statements)[i];
    auto outcome = Execute(statement, {}, i + 1 == statements->size());
    uint64_t sent = 0;
    Status status = outcome.status();
    if (outcome.ok() && outcome->rows) {
      SendColumns(ColumnsOf(*outcome->rows, outcome->columns.get()), {});
      size_t in_chunk = 0, at = 0;
      status = SendRows(*outcome, &in_chunk, &at, &sent, UINT64_MAX).status();
    }
    if (!status.ok()) {
      SendError(status);
      return RollBack();
    }
    Complete(*outcome, sent);
  }
}

void Session::MetastoreCall(const std::string& call) {
  const auto statement =
      std::make_shared<const dialect::Statement>(dialect::Statement{"", 0, kMetastoreCallTag, 0, dialect::Hive{call}});
  const Result<Outcome> outcome = Execute(statement, {}, true);
  if (outcome.ok()) return channel_.Send(link::kMetastoreReply, outcome->tag);
  channel_.Send(link::kMetastoreError, EncodeSqlError(FromStatus(outcome.status())));
  RollBack();
}

Status Session::Finish(Work& work) {
  TUSK_TRY(warehouse::CheckLocksBeforeCommit(work, HasStrictReads(state_)));
  TUSK_ASSIGN(const auto replaced, warehouse::CompactAddedFiles(work));
  TUSK_TRY(CommitWithMarker(work));
  for (const std::string& path : replaced)
    (void)catalog_.files().Delete(path, false, dfs::Trash::kSkip).ok();  // else VACUUM does it
  return OkStatus();
}

Result<Outcome> Session::Execute(const StatementPtr& statement, const std::vector<engine::Parameter>& parameters, bool last,
                                 bool in_parts) {
  const bool ends = std::holds_alternative<dialect::Transaction>(statement->body);
  if (state_.transaction == 'E' && !EndsFailedTransaction(statement->body)) {
    return Refuse(sqlstate::kFailedTransaction,
                  "current transaction is aborted, commands ignored until end of transaction block");
  }
  TUSK_TRY(use_user_(state_.user));
  TUSK_TRY(catalog_.KeepTemporary());
  TUSK_TRY(locks_.BeginStatement());
  NoteStatementStart(state_.transaction == 'I' && !implicit_, &state_);
  TUSK_TRY(engine_.SetTimeZone(SessionTime(state_)));
  const bool alone = state_.transaction == 'I' && !implicit_ && last && !ends;
  if (state_.transaction == 'I' && !ends) implicit_ = true;
  const int64_t timeout = Milliseconds(SettingOf(state_, "statement_timeout").value_or("0")).value_or(0);
  const std::string before = transaction_.Mark();
  const bool uses_tables = UsesTables(statement->body), is_first_query = !transaction_.state().has_queried;
  has_committed_ = false;
  Result<Outcome> outcome = Outcome();
  for (int attempt = 1;; ++attempt) {
    locks_.UndoStatement();
    // Ingested rows may keep arriving, so the snapshot is not taken again for ever.
    if (uses_tables) TUSK_TRY(BeginQuery(alone, is_first_query && attempt < kSnapshotTries));
    Work work = NewWork(statement->text, parameters);
    work.apart = in_parts;
    work.is_alone = alone;
    if (alone && std::holds_alternative<dialect::Insert>(statement->body))
      work.background_file = std::make_shared<std::shared_future<Status>>();
    names_.BeginStatement();
    if (SettingOf(state_, "tusk.profile") == "on") engine::StartProfiling();
    control_.Begin(attachment_, std::chrono::milliseconds(timeout));
    try {
      engine::rounded_value_count = 0;
      outcome = AnalyzeAndRun(work, *statement);
      if (outcome.ok() && engine::rounded_value_count > 0)
        work.Notice("computed values were rounded to the 17 decimals that a numeric column without a precision stores");
      const bool may_have_written =
          uses_tables && (ChangesData(statement->body) || !std::holds_alternative<dialect::Query>(statement->body));
      if (const Status kept = outcome.ok() && may_have_written ? warehouse::VerifyKeys(work) : OkStatus(); !kept.ok())
        outcome = kept;
    } catch (const std::exception& error) {
      outcome = Refuse(sqlstate::kCancelled, error.what());
    }
    if (const Status unread = names_.TakeReadFailure(); !unread.ok() && !IsReadFailure(outcome.status())) outcome = unread;
    names_.ForgetMarks();
    if (uses_tables && !alone) {
      if (const Status apart = warehouse::CheckLocksAfterStatement(work, HasStrictReads(state_)); !apart.ok()) outcome = apart;
    }
    for (std::string& notice : remote_->EndStatement()) work.Notice(std::move(notice));
    transaction_.state().may_retake_snapshot = false;
    if (outcome.ok() && alone) {
      if (const Status committed = CommitWithMarker(work); !committed.ok()) outcome = committed;
    }
    if (const auto* truncate = std::get_if<dialect::Truncate>(&statement->body);
        truncate && alone && warehouse::IsOutOfSpace(outcome.status())) {
      transaction_.Clear();
      outcome = TruncateFullTable(work, *truncate, outcome.status());
    }
    names_.borrowed().EndLoans();
    const Stop stop = control_.End();
    // Nobody interrupts this now. An INSERT that has stored its file in the background has made no temporary tables.
    if (std::exchange(has_changes_, false) && !work.HasBackgroundFile()) ForgetChanges(engine_, std::exchange(steps_, 0));
    if (stop != Stop::kNone && !outcome.ok()) {
      outcome = Refuse(sqlstate::kCancelled, stop == Stop::kTimedOut ? "canceling statement due to statement timeout"
                                                                     : "canceling statement due to user request");
    }
    if (outcome.ok()) {
      SendNotices(work);
      if (alone) implicit_ = false;
      return outcome;
    }
    // A COMMIT that fails has ended its transaction.
    if (!ends) TUSK_TRY(RestoreChanges(before, false));
    const auto* const hive = std::get_if<dialect::Hive>(&statement->body);
    if (hive != nullptr && hive->uses_client_files) return outcome;
    if (hive == nullptr) outcome = WithHiveHint(statement->text, outcome.status());
    const std::optional<Status> lost_table = warehouse::ExplainByMovedTable(names_, outcome.status());
    if (lost_table) outcome = *lost_table;
    const bool has_sent_nothing = std::holds_alternative<dialect::Query>(statement->body);
    if (lost_table && has_sent_nothing && stop == Stop::kNone && attempt < kTries) continue;
    if (names_.moved() && stop == Stop::kNone && attempt < 10 * kTries) continue;
    // Who loses a race with one statement need not hear of it.
    const bool race = FromStatus(outcome.status()).code == sqlstate::kSerialization;
    const auto* const maintain = std::get_if<dialect::Maintain>(&statement->body);
    const bool once =
        std::holds_alternative<dialect::Copy>(statement->body) || (maintain != nullptr && IsAutoCompaction(*maintain));
    if (!race || !alone || attempt == kTries || once) return outcome;
    std::this_thread::sleep_for(std::chrono::milliseconds(SecureRandom64() % (5u << std::min(attempt, 7))));
  }
}

Result<Outcome> Session::AnalyzeAndRun(Work& work, const dialect::Statement& statement) {
  if (statement.tag == kMetastoreCallTag) {
    TUSK_ASSIGN(std::string reply, metastore_(work, std::get<dialect::Hive>(statement.body).text));
    return Outcome{std::move(reply)};
  }
  std::vector<engine::Parameter> parameters(work.parameters.begin(), work.parameters.end());
  if (static_cast<size_t>(statement.parameters) > parameters.size())
    return Refuse(sqlstate::kUndefinedParameter, "there is no parameter $" + std::to_string(statement.parameters));
  if (std::holds_alternative<dialect::Hive>(statement.body)) return Dispatch(work, statement);
  TUSK_ASSIGN(const analyzer::Analyzed analyzed, AnalyzeWithParameters(work, statement, &parameters));
  for (const dialect::Name& table : analyzed.locked_tables) {
    if (SettingOf(state_, "transaction_read_only") == "on")
      return Refuse(sqlstate::kReadOnly, "cannot execute SELECT FOR UPDATE in a read-only transaction");
    if (state_.transaction != 'I') TUSK_TRY(warehouse::LockRows(work, table));
  }
  const std::span<const engine::Parameter> given = std::exchange(work.parameters, parameters);
  if (!IsPlainInsert(analyzed.statement.body)) work.background_file = nullptr;
  Result<Outcome> outcome = Dispatch(work, analyzed.statement);
  work.parameters = given;
  if (outcome.ok()) outcome->Describe(analyzed.columns);
  return outcome;
}

Result<Outcome> Session::Dispatch(Work& work, const dialect::Statement& statement) {
  work.command = CommandOf(statement);
  if ((ChangesData(statement.body) || ChangesObjects(statement.body)) && SettingOf(state_, "transaction_read_only") == "on")
    return Refuse(sqlstate::kReadOnly, "cannot execute " + statement.tag + " in a read-only transaction");
  if (const auto* set = std::get_if<dialect::Set>(&statement.body); set != nullptr && IsTransactionMode(set->name)) {
    TUSK_TRY(SetMode(set->name, set->value, set->local));
    return Outcome{statement.tag};
  }
  return std::visit(
      [&](const auto& body) -> Result<Outcome> {
        using Body = std::decay_t<decltype(body)>;
        if constexpr (std::is_same_v<Body, dialect::Transaction>) {
          return TransactionStatement(work, body, statement.tag);
        } else if constexpr (std::is_same_v<Body, dialect::Set>) {
          return SetStatement(body);
        } else if constexpr (std::is_same_v<Body, dialect::Show>) {
          return Show(body);
        } else if constexpr (std::is_same_v<Body, dialect::Prepare>) {
          return PrepareStatement(work, body);
        } else if constexpr (std::is_same_v<Body, dialect::Execute>) {
          return ExecutePrepared(work, body);
        } else if constexpr (std::is_same_v<Body, dialect::Deallocate>) {
          if (body.name.empty()) {
            state_.statements.clear();
          } else if (state_.statements.erase(body.name) == 0) {
            return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + body.name + "\" does not exist");
          }
          return Outcome{body.name.empty() ? "DEALLOCATE ALL" : "DEALLOCATE"};
        } else if constexpr (std::is_same_v<Body, dialect::DeclareCursor>) {
          return Declare(work, body);
        } else if constexpr (std::is_same_v<Body, dialect::Fetch>) {
          return FetchRows(body);
        } else if constexpr (std::is_same_v<Body, dialect::CloseCursor>) {
          if (body.name.empty()) {
            cursors_.clear();
          } else if (cursors_.erase(body.name) == 0) {
            return Refuse(sqlstate::kUndefinedCursor, "cursor \"" + body.name + "\" does not exist");
          }
          return Outcome{body.name.empty() ? "CLOSE CURSOR ALL" : "CLOSE CURSOR"};
        } else if constexpr (std::is_same_v<Body, std::shared_ptr<const dialect::Explain>>) {
          return Run(work, *body);
        } else if constexpr (std::is_same_v<Body, std::shared_ptr<const dialect::ObjectStatement>>) {
          const auto* const refresh = std::get_if<dialect::RefreshMaterializedView>(&body->body);
          return refresh != nullptr ? RefreshAsOwner(work, refresh->name, *body, statement.tag)
                                    : RunObjectStatement(work, *body, statement.tag);
        } else if constexpr (std::is_same_v<Body, dialect::Hive>) {
          has_changes_ = has_changes_ || body.has_postgres_query;
          return RunHive(work, body);
        } else if constexpr (std::is_same_v<Body, dialect::Discard>) {
          return DiscardStatement(body);
        } else if constexpr (std::is_same_v<Body, dialect::Nothing>) {
          if (!body.notice.empty()) work.Notice(body.notice);
          return Outcome{statement.tag};
        } else {
          has_changes_ = has_changes_ || ChangesRows(statement.body);
          if constexpr (std::is_same_v<Body, dialect::Steps>) steps_ = std::max(steps_, body.steps.size());
          return Run(work, body);
        }
      },
      statement.body);
}

}  // namespace tusk::sql::worker
