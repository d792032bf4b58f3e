// Connections that all see the same state of a database, each in a read-only transaction that ends when it is closed.
//
// PostgreSQL exports one snapshot to all. MySQL begins all transactions while another connection holds a read lock on the tables,
// which stops their writers for that moment. Where neither is possible there is one reader. ODBC always has one, with the
// isolation level of its data source.
// Thread: each reader is for one thread at a time.
#pragma once

#include "ingest/databases/drivers/connection.h"

namespace tusk::databases {

struct SnapshotRequest {
  int readers = 1;
  // What will be read. It is protected from TRUNCATE and ALTER until the readers are closed.
  std::vector<TableName> tables = {};
  // The same for a query in parentheses with an alias. MySQL then has one reader, because it cannot lock a query's tables.
  std::string query = {};
  // PostgreSQL: the name of a snapshot to use, such as that of a new replication slot.
  std::string exported = {};
  // MySQL: is called with the first reader while the tables cannot change, to read the position of the log. With it, a lock that
  // is refused is an error.
  std::function<Status(Connection&)> while_locked = {};
};

struct Snapshot {
  // At least one.
  std::vector<std::unique_ptr<Connection>> readers;
  // For the user: why there are fewer readers than were requested, or why a table has no snapshot.
  std::vector<std::string> notes;
};

Result<Snapshot> OpenSnapshot(const Address& address, const SnapshotRequest& request);

}  // namespace tusk::databases
