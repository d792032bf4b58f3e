// A read-only transaction that sees exactly the transactions up to a position of the binary log.
//
// MariaDB tells the position of a snapshot. With MySQL it is known if no commit was under way while the snapshot began, which is
// tried many times. Failing that, and on a MariaDB with XA transactions, FLUSH TABLES WITH READ LOCK stops all commits for that
// moment. Tables without transactions are locked against writers until they are released.
//
// Errors: those of Connection. kUnavailable if locks were not granted in time.
// Thread: one.
#pragma once

#include "ingest/databases/binlog/position.h"
#include "ingest/databases/drivers/mysql_connection.h"

namespace tusk::databases::binlog {

class LogSnapshot {
 public:
  // The tables are protected from DDL while the snapshot exists. One that is missing or may not be read is no error yet.
  // The position includes `at_least`.
  static Result<LogSnapshot> Open(const Address& address, const std::vector<TableName>& tables,
                                  const std::optional<GtidSet>& at_least = std::nullopt);

  MysqlConnection& reader() { return *reader_; }
  // This is the text that a subscription takes as the limit of its reading.
  std::string position() const { return position_.ToString(); }

  // Call this after reading a table. It fails if the lock of a table without transactions was lost meanwhile, and unlocks these
  // tables after the last of them.
  Status Release(const TableName& table);

 private:
  explicit LogSnapshot(std::unique_ptr<MysqlConnection> reader);

  Status Begin(const Address& address, const std::vector<TableName>& tables, bool stops_commits);
  Status LockTablesWithoutTransactions(const Address& address, const std::vector<TableName>& tables);
  Result<GtidSet> BeginOnMariaDb(bool commits_are_stopped);
  Result<GtidSet> BeginOnMySql(bool commits_are_stopped);

  std::unique_ptr<MysqlConnection> reader_, locker_;
  std::vector<TableName> locked_;
  LogPosition position_;
};

}  // namespace tusk::databases::binlog
