#include "ingest/databases/import/open_writers.h"

#include <mysqld_error.h>

#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/mysql_connection.h"

namespace tusk::databases {
namespace {

// `blocker` names a transaction that is still open, or returns an empty text.
Status AwaitNoBlocker(const std::function<Result<std::string>()>& blocker, std::chrono::seconds patience) {
  const auto start = std::chrono::steady_clock::now();
  for (bool has_said = false;;) {
    TUSK_ASSIGN(const std::string open, blocker());
    if (open.empty()) return OkStatus();
    const auto waited = std::chrono::steady_clock::now() - start;
    if (waited > patience) return Aborted(open + " may still commit older rows");
    if (waited > std::chrono::seconds(1) && !std::exchange(has_said, true)) std::cerr << "waiting for " << open << '\n';
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

Status AwaitPostgresWriters(const Source& source, bool is_stamp, std::chrono::seconds patience) {
  Connection& connection = source.reader();
  // An INSERT locks its table before it draws a number, and this session's own locks tell which tables the source consists of.
  // But now() is the start of a transaction, which may not have touched a table yet.
  const std::string suspects =
      !is_stamp ? "mode = 'RowExclusiveLock' AND (database, relation) IN (SELECT database, relation FROM "
                  "pg_locks WHERE pid = pg_backend_pid())"
                : "(pid IS NULL AND mode = 'RowExclusiveLock') OR pid IN (SELECT pid FROM pg_stat_activity "
                  "WHERE datname = current_database() "
                  "AND usesysid IS NOT NULL AND application_name <> 'tusk sqoop import' AND pid <> pg_backend_pid())";
  TUSK_TRY(connection.Execute("BEGIN READ ONLY; SELECT 1 FROM " + source.from() + " LIMIT 0"));
  TUSK_ASSIGN(const std::string writers,
              connection.Value("SELECT array_agg(DISTINCT virtualtransaction) FROM pg_locks WHERE " + suspects));
  TUSK_TRY(connection.Commit());
  if (writers.empty()) return OkStatus();
  const std::string query = FormatSql(
      "SELECT coalesce('the transaction of PostgreSQL''s process ' || pid, 'a prepared transaction') FROM pg_locks WHERE "
      "virtualtransaction = ANY ({}) LIMIT 1",
      SqlString(writers));
  return AwaitNoBlocker([&] { return connection.Value(query); }, patience);
}

// A read lock is granted when no transaction has written to the table. New writers queue behind it, so each try is brief.
Status AwaitMysqlWriters(const Source& source, std::chrono::seconds patience) {
  if (source.table().name.empty()) return {Code::kUnimplemented, "MySQL cannot lock the tables of a query"};
  auto& connection = static_cast<MysqlConnection&>(source.reader());
  TUSK_TRY(connection.Execute("SET lock_wait_timeout = 1"));
  const auto blocker = [&]() -> Result<std::string> {
    const Status locked = connection.Execute("LOCK TABLES " + source.from() + " READ");
    if (mysql_errno(connection.handle()) == ER_LOCK_WAIT_TIMEOUT) return "a transaction that writes to " + source.from();
    if (locked.code() == Code::kFailedPrecondition)
      return Status(Code::kUnimplemented, "LOCK TABLES failed: " + locked.message());
    TUSK_TRY(locked);
    TUSK_TRY(connection.Execute("UNLOCK TABLES"));
    return std::string();
  };
  return AwaitNoBlocker(blocker, patience);
}

}  // namespace

Status AwaitOpenWriters(const Source& source, bool is_stamp, std::chrono::seconds patience) {
  switch (source.reader().driver()) {
    case Driver::kPostgres: return AwaitPostgresWriters(source, is_stamp, patience);
    case Driver::kMysql: return AwaitMysqlWriters(source, patience);
    case Driver::kOdbc: break;
  }
  return {Code::kUnimplemented, "ODBC does not show them"};
}

}  // namespace tusk::databases
