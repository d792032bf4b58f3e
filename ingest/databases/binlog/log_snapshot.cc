#include "ingest/databases/binlog/log_snapshot.h"

#include <mysqld_error.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/binlog/server.h"

namespace tusk::databases::binlog {
namespace {

constexpr int kMaxSnapshotAttempts = 6, kMaxQuietMomentAttempts = 500;
constexpr char kBeginSnapshot[] = "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY";
// Other sessions queue behind a lock that waits, so it waits only briefly.
constexpr char kShortLockWait[] = "SET lock_wait_timeout = 2";

// Marks what another attempt may get past as kAborted.
Status ExecuteLocking(MysqlConnection& session, const std::string& sql) {
  const Status done = session.Execute(sql);
  const unsigned error = mysql_errno(session.handle());
  return error == ER_LOCK_WAIT_TIMEOUT || error == ER_LOCK_DEADLOCK ? Aborted(done.message()) : done;
}

// A transaction that has used a table keeps DDL away from it. Returns the tables that can be read.
Result<std::vector<TableName>> UseTables(MysqlConnection& session, const std::vector<TableName>& tables) {
  std::vector<TableName> readable;
  for (const TableName& table : tables) {
    const Status used = ExecuteLocking(session, FormatSql("SELECT 1 FROM {} LIMIT 0", session.TableArgument(table)));
    if (used.ok()) readable.push_back(table);
    if (used.code() != Code::kFailedPrecondition) TUSK_TRY(used);
  }
  return readable;
}

}  // namespace

LogSnapshot::LogSnapshot(std::unique_ptr<MysqlConnection> reader)
    : reader_(std::move(reader)), position_{.delivered = GtidSet(FlavorOf(*reader_))} {}

Result<LogSnapshot> LogSnapshot::Open(const Address& address, const std::vector<TableName>& tables,
                                      const std::optional<GtidSet>& at_least) {
  Status obstacle;
  bool stops_commits = false;
  for (int attempt = 0; attempt < kMaxSnapshotAttempts; ++attempt) {
    TUSK_ASSIGN(auto reader, OpenSession(address));
    LogSnapshot snapshot(std::move(reader));
    obstacle = snapshot.Begin(address, tables, stops_commits);
    // The server sends a transaction to replicas shortly before readers see it.
    if (obstacle.ok() && at_least && !snapshot.position_.delivered.Contains(*at_least))
      obstacle = Aborted("the server has not yet committed all that it has sent");
    if (obstacle.ok()) return snapshot;
    if (obstacle.code() == Code::kResourceExhausted) {
      stops_commits = true;
    } else if (obstacle.code() != Code::kAborted) {
      return obstacle;
    }
  }
  return Unavailable("cannot begin a snapshot in " + std::to_string(kMaxSnapshotAttempts) + " attempts: " + obstacle.message() +
                     "; try again when the source is less busy");
}

// Returns kResourceExhausted if only stopping the commits can help.
Status LogSnapshot::Begin(const Address& address, const std::vector<TableName>& tables, bool stops_commits) {
  TUSK_TRY(reader_->Execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
  TUSK_TRY(reader_->Execute(kShortLockWait));
  // The guard keeps DDL away between the beginning of the snapshot and its first use of each table. Its locks end with it.
  TUSK_ASSIGN(const auto guard, OpenSession(address));
  TUSK_TRY(guard->Execute(kShortLockWait));
  if (stops_commits)
    TUSK_TRY(ExecuteLocking(*guard, "FLUSH TABLES WITH READ LOCK").WithContext("cannot stop the server's commits for a moment"));
  TUSK_TRY(guard->Begin());
  TUSK_ASSIGN(const auto readable, UseTables(*guard, tables));
  // The log has the values of virtual columns as the writers have computed them.
  for (const TableName& table : readable) {
    TUSK_ASSIGN(const bool has_virtual_columns, reader_->HasVirtualColumns(table));
    if (has_virtual_columns) TUSK_TRY(reader_->UseServerZone());
  }
  TUSK_TRY(LockTablesWithoutTransactions(address, readable));
  TUSK_ASSIGN(position_.delivered, reader_->is_mariadb() ? BeginOnMariaDb(stops_commits) : BeginOnMySql(stops_commits));
  TUSK_ASSIGN(const auto still_readable, UseTables(*reader_, tables));
  if (still_readable != readable) return Aborted("a table was created or dropped meanwhile");
  // This also proves that the guard has kept its locks until now.
  TUSK_ASSIGN(const QueryResult now, guard->Query("SELECT @@server_id, UNIX_TIMESTAMP()"));
  position_.server_id = static_cast<uint32_t>(std::stoul(now.rows.at(0).at(0).value_or("0")));
  position_.time_s = static_cast<uint32_t>(std::stoul(now.rows[0].at(1).value_or("0")));
  return OkStatus();
}

Status LogSnapshot::LockTablesWithoutTransactions(const Address& address, const std::vector<TableName>& tables) {
  std::string list;
  for (const TableName& table : tables) {
    TUSK_ASSIGN(
        const std::string engine,
        reader_->Value(FormatSql("SELECT engine FROM information_schema.tables WHERE table_name = {} AND table_schema = {}",
                                 reader_->TextArgument(table.name),
                                 table.schema.empty() ? RawSql("DATABASE()") : reader_->TextArgument(table.schema))));
    if (!NeedsLockForCopy(engine)) continue;
    locked_.push_back(table);
    list += (list.empty() ? "" : ", ") + FormatSql("{} READ", reader_->TableArgument(table));
  }
  if (list.empty()) return OkStatus();
  TUSK_ASSIGN(locker_, OpenSession(address));
  TUSK_TRY(locker_->Execute(kShortLockWait));
  return ExecuteLocking(*locker_, "LOCK TABLES " + list)
      .WithContext("tables without transactions need the privilege LOCK TABLES for a copy, such as " +
                   reader_->Table(locked_[0]));
}

Result<GtidSet> LogSnapshot::BeginOnMariaDb(bool commits_are_stopped) {
  TUSK_TRY(reader_->Execute(kBeginSnapshot));
  if (commits_are_stopped) return ReadLoggedGtids(*reader_);
  TUSK_ASSIGN(const QueryResult status, reader_->Query("SHOW STATUS LIKE 'Binlog\\_snapshot\\_%'"));
  // An XA COMMIT is counted in that position before the snapshot can see its rows.
  TUSK_ASSIGN(const QueryResult xa, reader_->Query("SHOW GLOBAL STATUS WHERE Variable_name = 'Com_xa_commit' AND Value > 0"));
  if (!xa.rows.empty()) return ResourceExhausted("the server has XA transactions");
  if (status.rows.size() != 2) return FailedPrecondition("the server does not tell the position of a snapshot");
  TUSK_ASSIGN(const QueryResult gtids,
              reader_->Query(FormatSql("SELECT BINLOG_GTID_POS({}, {})", reader_->TextArgument(status.rows[0].at(1).value_or("")),
                                       reader_->TextArgument(status.rows[1].at(1).value_or("")))));
  if (!gtids.rows.at(0).at(0)) return Aborted("the server has no binary log at the position of the snapshot; is log_bin on?");
  return GtidSet::Parse(Flavor::kMariaDb, *gtids.rows[0][0]);
}

// A transaction owns its GTID from before readers can see it until it counts as executed. So if none is owned after the snapshot
// began, and none was added, the snapshot sees exactly the executed ones.
Result<GtidSet> LogSnapshot::BeginOnMySql(bool commits_are_stopped) {
  TUSK_ASSIGN(GtidSet before, ReadLoggedGtids(*reader_));
  for (int attempt = 0; attempt < kMaxQuietMomentAttempts; ++attempt) {
    TUSK_TRY(reader_->Execute(kBeginSnapshot));
    TUSK_ASSIGN(const std::string owned, reader_->Value("SELECT @@global.gtid_owned"));
    TUSK_ASSIGN(GtidSet after, ReadLoggedGtids(*reader_));
    if (after == before && (owned.empty() || commits_are_stopped)) return after;
    before = std::move(after);
  }
  return ResourceExhausted("the server is never without a commit");
}

Status LogSnapshot::Release(const TableName& table) {
  if (std::erase(locked_, table) == 0) return OkStatus();
  return locker_->Execute(locked_.empty() ? "UNLOCK TABLES" : "DO 0");
}

}  // namespace tusk::databases::binlog
