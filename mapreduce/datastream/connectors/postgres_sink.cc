// The progress table has one row for each sink, with the last batch that it wrote. Each transaction locks that row first, so a
// driver that was replaced and its successor cannot both write a batch.
//
// The row also names the columns of the records that the stream commits. Batches that a changed program finds waiting in the log
// are written to those columns, and the row gets the new ones before the first new batch is committed.
#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <thread>

#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "mapreduce/datastream/connectors/postgres.h"
#include "mapreduce/datastream/connectors/postgres_statements.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {
namespace {

// Options that begin with "property." are left out of the log and the status.
constexpr char kPostgresTableOption[] = "table", kPostgresConnectionOption[] = "property.connection",
               kPostgresColumnsOption[] = "property.columns", kPostgresKeyOption[] = "property.upsert_key",
               kPostgresProgressOption[] = "property.progress_table";
constexpr std::chrono::milliseconds kFirstPostgresPause{50}, kLongestPostgresPause{2000}, kPostgresPatience{10'000};

// The timeouts make the server release the locks of a driver that has stalled or vanished. A commit must be on disk before the
// stream forgets its batch, and a deferred constraint must fail at its row.
constexpr char kBeginPostgresTransaction[] =
    "BEGIN ISOLATION LEVEL READ COMMITTED; SET CONSTRAINTS ALL IMMEDIATE; SET LOCAL client_min_messages = warning; "
    "SET LOCAL lock_timeout = '10s'; SET LOCAL idle_in_transaction_session_timeout = '60s'; "
    "SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off'";

struct PostgresTableName {
  std::string schema{}, qualified{};  // Both are quoted for SQL.
};

Result<PostgresTableName> FindPostgresTable(PostgresConnection& server, const std::string& name) {
  TUSK_ASSIGN(const auto row, server.Run("SELECT quote_ident(nspname), quote_ident(relname) FROM pg_catalog.pg_class c JOIN "
                                         "pg_catalog.pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass($1)",
                                         {name}));
  if (row.size() != 2) return NotFound("there is no table " + name + "; create it, or name it with its schema");
  return PostgresTableName{row[0], row[0] + "." + row[1]};
}

// Returns the quoted name of the progress table, and creates the table if it is missing.
Result<std::string> PrepareProgressTable(PostgresConnection& server, const std::string& given, const std::string& schema) {
  const std::string name = given.empty() ? schema + ".tusk_stream_progress" : given;
  const Result<PostgresTableName> found = FindPostgresTable(server, name);
  if (found.ok()) return found->qualified;
  if (found.status().code() != Code::kNotFound) return found.status();
  TUSK_ASSIGN(const auto quoted,
              server.Run("SELECT string_agg(quote_ident(part), '.') FROM unnest(parse_ident($1)) AS part", {name}));
  const auto created = server.Run("CREATE TABLE IF NOT EXISTS " + quoted.at(0) +
                                  " (sink text PRIMARY KEY, batch bigint NOT NULL, columns text NOT NULL)");
  if (!created.ok())
    return created.status().WithContext("cannot create " + name + " (the option progress_table can name another table)");
  return quoted.at(0);
}

class PostgresSink final : public ExternalSink {
 public:
  PostgresSink(const OutputSpec& spec, std::string stream)
      : options_(spec.options), columns_(options_.at(kPostgresColumnsOption)), stream_(std::move(stream)) {}

  Status Take(uint64_t batch, const OutputPart& part) override {
    return Retry([&] { return WriteBatch(batch, part); });
  }
  Status BeginNewBatches(uint32_t output) override {
    const auto record_columns = [&]() -> Status {
      TUSK_ASSIGN(const Progress progress, BeginTransaction(output));
      return Commit(output, {progress.batch, columns_});
    };
    TUSK_TRY(Retry(record_columns));
    is_recovering_ = false;
    return OkStatus();
  }

 private:
  struct Progress {
    uint64_t batch = 0;
    std::string columns{};
  };

  // A server that is away holds the stream up. After the last attempt the driver starts again, and looks whether it is to stop.
  Status Retry(const std::function<Status()>& transaction) {
    const auto give_up = std::chrono::steady_clock::now() + kPostgresPatience;
    rpc::Backoff backoff(kFirstPostgresPause, kLongestPostgresPause, SecureRandom64());
    for (;;) {
      const Status status = transaction();
      if (status.ok()) {
        if (backoff.has_waited()) tell_waiting(status);
        return status;
      }
      server_.reset();  // This rolls the transaction back.
      if (status.code() == Code::kInvalidArgument) return status;
      tell_waiting(status);
      if (std::chrono::steady_clock::now() >= give_up)
        return IoError("cannot write to " + options_.at(kPostgresTableOption) + " in PostgreSQL: " + status.message());
      std::this_thread::sleep_for(backoff.Next());
    }
  }

  Status Connect() {
    TUSK_ASSIGN(server_, PostgresConnection::Open(options_.at(kPostgresConnectionOption)));
    TUSK_ASSIGN(table_, FindPostgresTable(*server_, options_.at(kPostgresTableOption)));
    TUSK_ASSIGN(progress_table_, PrepareProgressTable(*server_, options_.at(kPostgresProgressOption), table_.schema));
    return OkStatus();
  }

  std::string SinkName(uint32_t output) const { return stream_ + "/" + std::to_string(output); }

  Result<Progress> BeginTransaction(uint32_t output) {
    if (server_ == nullptr) TUSK_TRY(Connect());
    TUSK_TRY(server_->Run(kBeginPostgresTransaction).status());
    TUSK_ASSIGN(const auto row, server_->Run("INSERT INTO " + progress_table_ +
                                                 " AS progress (sink, batch, columns) VALUES ($1, 0, $2) ON CONFLICT (sink) DO "
                                                 "UPDATE SET batch = progress.batch RETURNING batch, columns",
                                             {SinkName(output), columns_}));
    if (row.size() != 2) return IoError(progress_table_ + " does not keep the row that was written to it");
    const Progress progress{std::strtoull(row[0].c_str(), nullptr, 10), row[1]};
    if (progress.batch >= written_) return progress;
    return InvalidArgument("PostgreSQL had confirmed batch " + std::to_string(written_) + " for " + table_.qualified + ", but " +
                           progress_table_ + " now has batch " + row[0] +
                           ", so the server may have lost rows in a failover or a restore; submit the stream from a savepoint to "
                           "write them again, or as it is to go on without them");
  }

  Status Commit(uint32_t output, const Progress& progress) {
    TUSK_TRY(server_
                 ->Run("UPDATE " + progress_table_ + " SET batch = $2, columns = $3 WHERE sink = $1",
                       {SinkName(output), std::to_string(progress.batch), progress.columns})
                 .status());
    TUSK_TRY(server_->Run("COMMIT").status());
    written_ = progress.batch;
    return OkStatus();
  }

  Status WriteBatch(uint64_t batch, const OutputPart& part) {
    TUSK_ASSIGN(const Progress progress, BeginTransaction(part.node));
    if (batch <= progress.batch) return server_->Run("ROLLBACK").status();
    const std::string& columns = is_recovering_ ? progress.columns : columns_;
    const Status written = WriteRecords(batch, part.bytes, columns);
    if (!written.ok() && columns != columns_)
      return written.WithContext("batch " + std::to_string(batch) + " is from an earlier program, with the columns " + columns);
    TUSK_TRY(written);
    return Commit(part.node, {batch, progress.columns});
  }

  Status WriteRecords(uint64_t batch, std::string_view bytes, const std::string& columns) {
    TUSK_ASSIGN(auto statements, PostgresStatements::Make(table_.qualified, SplitColumnNames(columns),
                                                          SplitColumnNames(options_.at(kPostgresKeyOption))));
    std::vector<PostgresRow> rows;
    ValueReader records(bytes);
    for (uint64_t index = 0; !records.AtEnd(); ++index) {
      std::string_view record;
      if (!records.Read(&record)) return Corruption("the stream's log has records that cannot be read");
      auto row = statements.Parse(index, record);
      if (row.ok()) {
        rows.push_back(std::move(*row));
      } else {
        TUSK_TRY(reject(batch, index, record, row.status().message()));
      }
    }
    if (std::ranges::any_of(rows, &PostgresRow::deletes)) {
      TUSK_ASSIGN(std::vector<std::string> types, RoundingKeyTypes());
      statements.CastKeysTo(std::move(types));
    }
    return rows.empty() ? OkStatus() : WriteRows(statements, batch, rows);
  }

  // A column of numbers or times rounds the keys that are written to it, so a deletion must round them too. Strings are left
  // out, because a cast would cut off a long one and find another row.
  Result<std::vector<std::string>> RoundingKeyTypes() {
    std::vector<std::string> types;
    for (const std::string& column : SplitColumnNames(options_.at(kPostgresKeyOption))) {
      TUSK_ASSIGN(const auto row, server_->Run("SELECT format_type(atttypid, atttypmod) FROM pg_catalog.pg_attribute JOIN "
                                               "pg_catalog.pg_type t ON t.oid = atttypid WHERE attrelid = to_regclass($1) AND "
                                               "attname = $2 AND typcategory IN ('N', 'D', 'T')",
                                               {table_.qualified, column}));
      types.push_back(row.empty() ? "" : row[0]);
    }
    return types;
  }

  // If the server refuses one of the rows, each half is tried on its own, until that row is alone.
  Status WriteRows(const PostgresStatements& statements, uint64_t batch, std::span<const PostgresRow> rows) {
    TUSK_TRY(server_->Run("SAVEPOINT before_rows").status());
    Status written;
    for (const PostgresStatement& statement : statements.Write(rows)) {
      written = server_->Run(statement.sql, statement.parameters).status();
      if (!written.ok()) break;
    }
    if (written.ok()) return server_->Run("RELEASE before_rows").status();
    if (!IsFaultOfPostgresRow(server_->sqlstate(), server_->routine())) return written;
    TUSK_TRY(server_->Run("ROLLBACK TO before_rows; RELEASE before_rows").status());
    if (rows.size() == 1) return reject(batch, rows[0].index, rows[0].record, written.message());
    TUSK_TRY(WriteRows(statements, batch, rows.first(rows.size() / 2)));
    return WriteRows(statements, batch, rows.subspan(rows.size() / 2));
  }

  const std::map<std::string, std::string> options_;
  const std::string columns_, stream_;
  std::unique_ptr<PostgresConnection> server_;
  PostgresTableName table_;
  std::string progress_table_;
  uint64_t written_ = 0;
  bool is_recovering_ = true;
};

Result<std::unique_ptr<ExternalSink>> MakePostgresSink(const OutputSpec& spec, const std::string& stream) {
  return std::unique_ptr<ExternalSink>(std::make_unique<PostgresSink>(spec, stream));
}

Status CheckPostgresTable(const std::string& connection, const std::string& table, const PostgresOptions& options) {
  const auto server = PostgresConnection::Open(connection);
  if (server.status().code() == Code::kInvalidArgument) return server.status();
  if (!server.ok()) {
    // The cluster's machines may reach a server, or have a password, that this one does not.
    std::fprintf(stderr, "warning: cannot check the table %s from here: %s\n", table.c_str(), server.status().message().c_str());
    return OkStatus();
  }
  TUSK_ASSIGN(const PostgresTableName found, FindPostgresTable(**server, table));
  TUSK_ASSIGN(const auto statements, PostgresStatements::Make(found.qualified, options.columns, options.upsert_key));
  const Status probed = (*server)->Run(statements.Probe()).status();
  if ((*server)->sqlstate() != "42P10") return probed;
  return InvalidArgument("it has no primary key or unique index on exactly " + JoinColumnNames(options.upsert_key) +
                         ", which an upsert needs; create one");
}

}  // namespace

OutputSpec PostgresSinkSpec(Environment& env, std::string connection, std::string table, PostgresOptions options) {
  Status fits = PostgresStatements::Make(table, options.columns, options.upsert_key).status();
  const bool is_client = env.arguments().task().job.empty();
  if (fits.ok() && is_client && env.graph().status().ok()) fits = CheckPostgresTable(connection, table, options);
  if (!fits.ok()) env.graph().Refuse(InvalidArgument("cannot write to " + table + " in PostgreSQL: " + fits.message()));
  return {"postgres",
          {{kPostgresTableOption, std::move(table)},
           {kPostgresConnectionOption, std::move(connection)},
           {kPostgresColumnsOption, JoinColumnNames(options.columns)},
           {kPostgresKeyOption, JoinColumnNames(options.upsert_key)},
           {kPostgresProgressOption, std::move(options.progress_table)}},
          true,
          &MakePostgresSink};
}

void PostgresOutput::BindFields(size_t fields) {
  if (fields != table_options_.columns.size()) {
    env_->graph().Refuse(InvalidArgument("the records for " + table_ + " have " + std::to_string(fields) +
                                         " numbers and strings, but " + std::to_string(table_options_.columns.size()) +
                                         " columns are named; give PostgresTable one name for each in its option .columns"));
  }
  static_cast<OutputSpec&>(*this) = PostgresSinkSpec(*env_, connection_, table_, table_options_);
}

void postgres_internal::AppendText(std::string_view text, std::string* out) {
  out->push_back('"');
  for (const char c : text) out->append(c == '"' ? 2 : 1, c);
  out->push_back('"');
}

void postgres_internal::AppendTime(std::chrono::sys_time<std::chrono::microseconds> time, std::string* out) {
  using std::chrono::year;
  const auto day = std::chrono::floor<std::chrono::days>(time);
  // The calendar of std::chrono ends at these years, and would wrap around.
  if (day < std::chrono::sys_days(year::min() / 1 / 1) || day > std::chrono::sys_days(year::max() / 12 / 31)) {
    out->append("a time beyond the year 32767");
    return;
  }
  const std::chrono::year_month_day date(day);
  const int number = static_cast<int>(date.year());
  const int64_t micros = (time - day).count(), seconds = micros / 1'000'000;
  char text[160];
  std::snprintf(text, sizeof text, "%04d-%02u-%02u %02" PRId64 ":%02" PRId64 ":%02" PRId64 ".%06" PRId64 "+00%s",
                number > 0 ? number : 1 - number, static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                seconds / 3600, seconds / 60 % 60, seconds % 60, micros % 1'000'000, number > 0 ? "" : " BC");
  out->append(text);
}

}  // namespace tusk::stream
