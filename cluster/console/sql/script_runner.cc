#include "cluster/console/sql/script_runner.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/hex.h"
#include "common/text/sql_template.h"
#include "sqlgateway/tools/shell/postgres_types.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"
#include "sqlgateway/values/protocol/profile_notice.h"

namespace tusk::console {
namespace {

using std::chrono::steady_clock;

constexpr size_t kMaxGridBytes = 8 << 20, kMaxRunProfileBytes = 4 << 20, kMaxRunNoticeBytes = 1 << 20;
constexpr size_t kMaxShownStatementBytes = 4096, kMaxNotices = 100;
constexpr std::chrono::milliseconds kProgressInterval{500}, kCancelInterval{500};

// Asks pg_stat_activity on a connection of its own. It never waits for the answer, which needs a free worker.
class ProgressProbe {
 public:
  ProgressProbe(const ScriptOrder& order, int process) : order_(order), process_(process) {}

  // Returns the fraction that is done, if the previous question has been answered with one.
  std::optional<double> Step() {
    if (!std::exchange(has_connected_, true)) {
      auto opened = GatewayConnection::Open(order_.gateway, order_.caller, "");
      if (opened.ok()) connection_ = std::move(*opened);
    }
    if (!connection_ || PQconsumeInput(connection_->get()) == 0) return std::nullopt;
    double permille = 0;
    while (PQisBusy(connection_->get()) == 0) {
      const ResultPointer result(PQgetResult(connection_->get()));
      if (!result) {
        PQsendQuery(connection_->get(),
                    ("SELECT progress FROM pg_catalog.pg_stat_activity WHERE pid = " + std::to_string(process_)).c_str());
        break;
      }
      if (PQntuples(result.get()) == 1) permille = std::strtod(PQgetvalue(result.get(), 0, 0), nullptr);
    }
    return permille > 0 ? std::optional(std::min(permille / 1000, 1.)) : std::nullopt;
  }

 private:
  const ScriptOrder& order_;
  const int process_;
  bool has_connected_ = false;
  std::unique_ptr<GatewayConnection> connection_;
};

// What is known of the statement that runs.
struct Pending {
  const ScriptStatement* statement = nullptr;
  steady_clock::time_point begin = steady_clock::now();
  StatementOutcome outcome{};
  json::array notices{};
  uint64_t row_count = 0, dropped_notices = 0;
  bool is_grid_full = false, has_ended = false;
  std::optional<sql::SqlError> error{};
  std::optional<ProgressProbe> probe{};
};

class ScriptRunner {
 public:
  ScriptRunner(GatewayConnection& connection, const ScriptOrder& order, ScriptRun& run)
      : connection_(connection), order_(order), run_(run), spool_(std::make_shared<CsvSpool>(order.space, order.caller.user)) {}

  // Returns the state of the transaction.
  std::string RunAll() {
    run_.Update([this](RunState& state) { state.spool = spool_; });
    const PQnoticeReceiver receiver = PQsetNoticeReceiver(
        connection_.get(), [](void* runner, const PGresult* notice) { static_cast<ScriptRunner*>(runner)->TakeNotice(notice); },
        this);
    bool is_lost = false;
    for (const ScriptStatement& statement : order_.statements) {
      Begin(statement);
      if (const Status sent = SendAndReceive(); !sent.ok()) {
        is_lost = true;
        now_->error = {"08006", sent.message(), now_->error ? now_->error->message : "",
                       "The session has ended. Check whether the statement has taken effect before you run it again."};
      }
      End();
      if (now_->error) break;
    }
    PQsetNoticeReceiver(connection_.get(), receiver, nullptr);
    const PGTransactionStatusType transaction = PQtransactionStatus(connection_.get());
    return is_lost ? "lost" : transaction == PQTRANS_INTRANS ? "open" : transaction == PQTRANS_INERROR ? "failed" : "idle";
  }

 private:
  void Begin(const ScriptStatement& statement) {
    now_.emplace().statement = &statement;
    const std::string shown = sql::HidePasswords(statement.sql);
    now_->outcome.fields = {{"sql", FirstBytes(shown, kMaxShownStatementBytes)},
                            {"offset", statement.offset},
                            {"state", "running"},
                            {"elapsed_ms", 0},
                            {"notices", json::array()}};
    next_progress_ = now_->begin + kProgressInterval;
    run_.Update([this](RunState& state) {
      state.statements.push_back({.fields = now_->outcome.fields});
      state.progress.reset();
    });
  }

  // A rollback or a RESET can have changed the setting, so each run sets it. A failed transaction must end first.
  Status SetDialect() {
    if (!order_.dialect || has_set_dialect_ || PQtransactionStatus(connection_.get()) == PQTRANS_INERROR) return OkStatus();
    has_set_dialect_ = true;
    const std::string statement = FormatSql("SET tusk.dialect = {}", RawSql(std::string(DialectName(*order_.dialect))));
    if (PQsendQuery(connection_.get(), statement.c_str()) == 0) return LostConnection(connection_.get());
    while (true) {
      TUSK_ASSIGN(const ResultPointer result, connection_.NextResult([this] { return Tick(); }));
      if (!result) break;
      if (PQresultStatus(result.get()) == PGRES_FATAL_ERROR) now_->error = ErrorOf(result.get());
    }
    return PQstatus(connection_.get()) == CONNECTION_OK ? OkStatus() : LostConnection(connection_.get());
  }

  Status SendAndReceive() {
    TUSK_TRY(SetDialect());
    if (run_.is_cancel_requested())
      now_->error = {std::string(sql::sqlstate::kCancelled), "the script was canceled before this statement"};
    if (now_->error) return OkStatus();
    if (PQsendQuery(connection_.get(), now_->statement->sql.c_str()) == 0) return LostConnection(connection_.get());
    PQsetSingleRowMode(connection_.get());
    while (true) {
      TUSK_ASSIGN(const ResultPointer result, connection_.NextResult([this] { return Tick(); }));
      if (!result) break;
      const ExecStatusType kind = PQresultStatus(result.get());
      // The gateway can find several statements where the splitter has seen one, as after a comment that ends with CR alone.
      if (now_->has_ended && kind != PGRES_FATAL_ERROR) {
        End();
        Begin(*now_->statement);
      }
      TUSK_TRY(Take(result.get(), kind));
    }
    return PQstatus(connection_.get()) == CONNECTION_OK ? OkStatus() : LostConnection(connection_.get());
  }

  Status Take(PGresult* result, ExecStatusType kind) {
    if (kind == PGRES_COPY_OUT) return TakeCopyData(result);
    if (kind == PGRES_COPY_IN) {
      const char* const reason = "the editor has no data to send; drop the file on the catalog, or use \\copy in tusk sql";
      return PQputCopyEnd(connection_.get(), reason) == 1 ? OkStatus() : LostConnection(connection_.get());
    }
    if (kind == PGRES_SINGLE_TUPLE || kind == PGRES_TUPLES_OK) TakeRows(result);
    if (kind == PGRES_SINGLE_TUPLE) return OkStatus();
    now_->has_ended = true;
    if (kind == PGRES_TUPLES_OK || kind == PGRES_COMMAND_OK || kind == PGRES_EMPTY_QUERY) {
      now_->outcome.fields["tag"] = PQcmdStatus(result);
    } else if (!now_->error) {
      now_->error = ErrorOf(result);
    }
    return OkStatus();
  }

  void TakeRows(const PGresult* result) {
    std::optional<json::array>& grid = now_->outcome.rows;
    if (!grid) {
      grid.emplace();
      now_->outcome.fields["columns"] = ColumnsJson(result);
      spool_->BeginResult(result);
    }
    for (int row = 0; row < PQntuples(result); ++row, ++now_->row_count) {
      spool_->AddRow(result, row);
      if (now_->is_grid_full || grid->size() >= order_.max_rows) continue;
      size_t bytes = 0;
      for (int i = 0; i < PQnfields(result); ++i) bytes += sizeof(json::value) + static_cast<size_t>(PQgetlength(result, row, i));
      now_->is_grid_full = grid_bytes_ + bytes > kMaxGridBytes;
      if (now_->is_grid_full) continue;
      grid_bytes_ += bytes;
      grid->push_back(RowJson(result, row));
    }
  }

  // Each record of COPY TO STDOUT becomes a row of one column.
  Status TakeCopyData(const PGresult* copy) {
    const bool is_binary = PQbinaryTuples(copy) != 0;
    char name[] = "line";
    PGresAttDesc column{name, 0, 0, 0, sql::shell::kTextOid, -1, -1};
    const auto new_result = [&column] {
      ResultPointer result(PQmakeEmptyPGresult(nullptr, PGRES_TUPLES_OK));
      PQsetResultAttrs(result.get(), 1, &column);
      return result;
    };
    TakeRows(new_result().get());
    while (true) {
      char* data = nullptr;
      const int size = PQgetCopyData(connection_.get(), &data, 1);
      const std::unique_ptr<char, void (*)(void*)> owned(data, PQfreemem);
      if (size == -1) return OkStatus();
      if (size < 0) return LostConnection(connection_.get());
      if (size == 0) {
        TUSK_TRY(Tick());
        TUSK_TRY(connection_.Receive());
        continue;
      }
      std::string line = is_binary ? "\\x" : std::string(data, static_cast<size_t>(size - (data[size - 1] == '\n')));
      if (is_binary) text::AppendHex({data, static_cast<size_t>(size)}, &line);
      const ResultPointer result = new_result();
      PQsetvalue(result.get(), 0, 0, line.data(), static_cast<int>(line.size()));
      TakeRows(result.get());
    }
  }

  void TakeNotice(const PGresult* result) {
    sql::SqlError notice = ErrorOf(result);
    if (notice.code == sql::kProfileNoticeCode) {
      if (profile_bytes_ + notice.detail.size() <= kMaxRunProfileBytes) {
        profile_bytes_ += notice.detail.size();
        now_->outcome.profile = std::move(notice.detail);
        return;
      }
      notice = {"", "the profile was not kept, because those of this script exceed " + FormatBytes(kMaxRunProfileBytes)};
    }
    notice_bytes_ += notice.message.size() + notice.detail.size() + notice.hint.size();
    if (now_->notices.size() >= kMaxNotices || notice_bytes_ > kMaxRunNoticeBytes) {
      ++now_->dropped_notices;
      return;
    }
    json::object shown = ErrorJson(notice);
    const char* const severity = PQresultErrorField(result, PG_DIAG_SEVERITY);
    shown["severity"] = severity != nullptr ? severity : "NOTICE";
    now_->notices.push_back(std::move(shown));
  }

  Status Tick() {
    const auto time = steady_clock::now();
    if (run_.is_cancel_requested() && time >= next_cancel_) {
      connection_.RequestCancel();
      next_cancel_ = steady_clock::now() + kCancelInterval;
    }
    if (time < next_progress_) return OkStatus();
    next_progress_ = time + kProgressInterval;
    if (!now_->probe) now_->probe.emplace(order_, PQbackendPID(connection_.get()));
    const std::optional<double> progress = now_->probe->Step();
    run_.Update([&](RunState& state) {
      if (progress) state.progress = progress;
      json::object& fields = state.statements.back().fields;
      fields["elapsed_ms"] = MillisecondsSince(now_->begin);
      if (now_->outcome.rows) fields["row_count"] = now_->row_count;
    });
    return OkStatus();
  }

  void EndRows(bool is_canceled) {
    StatementOutcome& outcome = now_->outcome;
    if (now_->error) spool_->DropResult();
    if (now_->error && !is_canceled) {
      outcome.rows.reset();
      outcome.fields.erase("columns");
      return;
    }
    outcome.fields["row_count"] = now_->row_count;
    const std::string shown = "Showing the first " + std::to_string(outcome.rows->size());
    if (is_canceled) {
      outcome.fields["omitted"] = shown + " rows. The statement was canceled, so its result is incomplete.";
      return;
    }
    if (outcome.rows->size() < now_->row_count) {
      outcome.fields["omitted"] = shown + " of " + std::to_string(now_->row_count) + " rows" +
                                  (now_->is_grid_full ? ", because a run shows at most " + FormatBytes(kMaxGridBytes) : "") + ".";
    }
    if (const auto range = spool_->EndResult(); range.ok()) {
      outcome.csv = *range;
    } else {
      outcome.fields["download_refusal"] = range.status().message();
    }
  }

  void End() {
    const bool is_canceled = now_->error && now_->error->code == sql::sqlstate::kCancelled && run_.is_cancel_requested();
    if (now_->outcome.rows) EndRows(is_canceled);
    json::object& fields = now_->outcome.fields;
    fields["state"] = is_canceled ? "canceled" : now_->error ? "failed" : "done";
    fields["elapsed_ms"] = MillisecondsSince(now_->begin);
    if (now_->dropped_notices > 0) {
      now_->notices.push_back(json::object{{"severity", "NOTICE"},
                                           {"message", std::to_string(now_->dropped_notices) + " more notices are not shown"}});
    }
    fields["notices"] = std::move(now_->notices);
    if (now_->error) {
      json::object error = ErrorJson(*now_->error);
      if (now_->error->position > 0) error["position"] = now_->statement->PlaceOf(now_->error->position);
      fields["error"] = std::move(error);
    }
    run_.Update([this](RunState& state) { state.statements.back() = std::move(now_->outcome); });
  }

  GatewayConnection& connection_;
  const ScriptOrder& order_;
  ScriptRun& run_;
  const std::shared_ptr<CsvSpool> spool_;
  std::optional<Pending> now_;
  bool has_set_dialect_ = false;
  size_t grid_bytes_ = 0, profile_bytes_ = 0, notice_bytes_ = 0;
  steady_clock::time_point next_progress_, next_cancel_;
};

}  // namespace

std::string RunScript(GatewayConnection& connection, const ScriptOrder& order, ScriptRun& run) {
  return ScriptRunner(connection, order, run).RunAll();
}

}  // namespace tusk::console
