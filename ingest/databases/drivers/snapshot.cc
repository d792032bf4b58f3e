#include "ingest/databases/drivers/snapshot.h"

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/mysql_connection.h"
#include "ingest/databases/drivers/odbc_connection.h"
#include "ingest/databases/drivers/postgres_connection.h"

namespace tusk::databases {
namespace {

constexpr std::string_view kLockNotAvailable = "55P03";
constexpr int kMaxLockAttempts = 10;

// Planning a query locks its tables until the transaction ends.
Status TouchTables(Connection& connection, const SnapshotRequest& request) {
  for (const TableName& table : request.tables)
    TUSK_TRY(connection.Execute(FormatSql("SELECT 1 FROM {} LIMIT 0", connection.TableArgument(table))));
  return request.query.empty() ? OkStatus() : connection.Execute("SELECT 1 FROM " + request.query + " LIMIT 0");
}

// Returns kAborted if the locks are not granted in time.
Result<std::unique_ptr<Connection>> OpenPostgresReader(const Address& address, const std::string& exported,
                                                       const SnapshotRequest& request, const char* lock_timeout) {
  TUSK_ASSIGN(auto reader, PostgresConnection::Open(address));
  TUSK_TRY(reader->LiftTimeLimits());
  TUSK_TRY(reader->Execute(FormatSql("SET lock_timeout = {}", SqlString(lock_timeout))));
  TUSK_TRY(reader->Execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"));
  if (!exported.empty()) TUSK_TRY(reader->Execute(FormatSql("SET TRANSACTION SNAPSHOT {}", SqlString(exported))));
  const Status touched = TouchTables(*reader, request);
  if (reader->sqlstate() == kLockNotAvailable) return Aborted(touched.message());
  TUSK_TRY(touched);
  return std::unique_ptr<Connection>(std::move(reader));
}

// A reader queues behind DDL that waits for one of our other connections. The server cannot see that deadlock.
Result<Snapshot> OpenPostgresReaders(const Address& address, const SnapshotRequest& request, std::unique_ptr<Connection> locker) {
  Snapshot snapshot;
  std::string exported = request.exported;
  for (int i = 0; i < request.readers; ++i) {
    TUSK_ASSIGN(snapshot.readers.emplace_back(),
                OpenPostgresReader(address, exported, request, request.exported.empty() ? "1s" : "5s"));
    locker.reset();
    if (exported.empty() && request.readers > 1) {
      TUSK_ASSIGN(exported, snapshot.readers.back()->Value("SELECT pg_export_snapshot()"));
    }
  }
  return snapshot;
}

Result<Snapshot> OpenPostgresSnapshot(const Address& address, const SnapshotRequest& request) {
  if (!request.exported.empty()) return OpenPostgresReaders(address, request, nullptr);
  for (int attempt = 1;; ++attempt) {
    // A snapshot from before a TRUNCATE or a rewrite sees no rows, so the locks are granted first, to another transaction.
    TUSK_ASSIGN(auto locker, OpenPostgresReader(address, "", request, "60s"));
    Result<Snapshot> snapshot = OpenPostgresReaders(address, request, std::move(locker));
    if (snapshot.status().code() != Code::kAborted || attempt == kMaxLockAttempts) return snapshot;
  }
}

Result<std::unique_ptr<MysqlConnection>> OpenMysqlReader(const Address& address, const SnapshotRequest& request) {
  TUSK_ASSIGN(auto reader, MysqlConnection::Open(address));
  TUSK_TRY(reader->Execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
  for (const TableName& table : request.tables) {
    TUSK_ASSIGN(
        const std::string kind,
        reader->Value(FormatSql("SELECT table_type FROM information_schema.tables WHERE table_name = {} AND table_schema = {}",
                                reader->TextArgument(table.name),
                                table.schema.empty() ? RawSql("DATABASE()") : reader->TextArgument(table.schema))));
    TUSK_ASSIGN(const bool has_virtual_columns, reader->HasVirtualColumns(table));
    if (kind == "VIEW" || has_virtual_columns) TUSK_TRY(reader->UseServerClock());
  }
  return reader;
}

Status LockMysqlTables(Connection& locker, const SnapshotRequest& request) {
  std::string list;
  for (const TableName& table : request.tables)
    list += (list.empty() ? "" : ", ") + FormatSql("{} READ", locker.TableArgument(table));
  // New writers queue behind a lock that waits for old ones, so it waits only briefly unless it is essential.
  TUSK_TRY(locker.Execute(request.while_locked ? "SET lock_wait_timeout = 30" : "SET lock_wait_timeout = 2"));
  return list.empty() ? OkStatus() : locker.Execute("LOCK TABLES " + list);
}

Status NoteTablesWithoutSnapshot(Connection& reader, const SnapshotRequest& request, std::vector<std::string>& notes) {
  for (const TableName& table : request.tables) {
    TUSK_ASSIGN(const std::string engine,
                reader.Value(FormatSql("SELECT engine FROM information_schema.tables JOIN information_schema.engines USING "
                                       "(engine) WHERE transactions = 'NO' AND table_name = {} AND table_schema = {}",
                                       reader.TextArgument(table.name),
                                       table.schema.empty() ? RawSql("DATABASE()") : reader.TextArgument(table.schema))));
    if (!engine.empty())
      notes.push_back(reader.Table(table) + " has no snapshots, because its engine is " + engine +
                      "; it must not change meanwhile");
  }
  return OkStatus();
}

Result<Snapshot> OpenMysqlSnapshot(const Address& address, const SnapshotRequest& request) {
  Snapshot snapshot;
  const int wanted = request.query.empty() ? request.readers : 1;
  if (wanted < request.readers)
    snapshot.notes.emplace_back("one connection reads, because MySQL cannot share the snapshot of a query");
  for (int i = 0; i < wanted; ++i) {
    TUSK_ASSIGN(snapshot.readers.emplace_back(), OpenMysqlReader(address, request));
  }
  Connection& first = *snapshot.readers[0];
  TUSK_TRY(TouchTables(first, request));
  TUSK_TRY(NoteTablesWithoutSnapshot(first, request, snapshot.notes));
  if (!snapshot.notes.empty()) snapshot.readers.resize(1);
  std::unique_ptr<Connection> locker;
  if (snapshot.readers.size() > 1 || request.while_locked) {
    TUSK_ASSIGN(locker, Connect(address));
    if (const Status locked = LockMysqlTables(*locker, request); !locked.ok()) {
      if (request.while_locked) return locked.WithContext("cannot lock the tables for a moment");
      snapshot.notes.push_back("one connection reads, because the tables could not be locked for a moment: " + locked.message());
      snapshot.readers.resize(1);
    }
  }
  for (const auto& reader : snapshot.readers) TUSK_TRY(reader->Execute("START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY"));
  if (request.while_locked) TUSK_TRY(request.while_locked(first));
  // This also proves that the lock was held until now.
  if (locker != nullptr) TUSK_TRY(locker->Execute("UNLOCK TABLES"));
  // InnoDB refuses to read a table that was rebuilt after the snapshot.
  for (const auto& reader : snapshot.readers) TUSK_TRY(TouchTables(*reader, request));
  return snapshot;
}

Result<Snapshot> OpenOdbcSnapshot(const Address& address) {
  TUSK_ASSIGN(auto reader, OdbcConnection::Open(address));
  TUSK_TRY(reader->Begin());
  Snapshot snapshot;
  snapshot.readers.push_back(std::move(reader));
  return snapshot;
}

}  // namespace

Result<Snapshot> OpenSnapshot(const Address& address, const SnapshotRequest& request) {
  if (request.readers < 1) return InvalidArgument("a snapshot needs a reader");
  if (address.driver == Driver::kPostgres) return OpenPostgresSnapshot(address, request);
  return address.driver == Driver::kMysql ? OpenMysqlSnapshot(address, request) : OpenOdbcSnapshot(address);
}

}  // namespace tusk::databases
