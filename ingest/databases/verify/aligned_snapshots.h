// Takes a snapshot of a source and one of Tusk that have exactly the same source transactions, while a subscription runs.
//
// The subscription is held, the source gives a snapshot with its position, and the subscription applies the log up to there. It
// goes on as soon as Tusk's snapshot exists. If this process dies, the hold expires.
// Thread: one.
#pragma once

#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "ingest/databases/drivers/connection.h"

namespace tusk::databases {

struct VerifiedSnapshot {
  std::shared_ptr<Connection> reader{};
  // In the source's log.
  std::string position{};
  // Is called after a table has been read, and fails if the table was not protected from changes until then.
  std::function<Status(const TableName&)> release = [](const TableName&) { return OkStatus(); };
};

// Begins a transaction of the gateway that sees all tables as they are now.
Status BeginTuskSnapshot(Connection& gateway, const TableName& any_table);

// Returns the source's snapshot, and begins Tusk's. `folder` is the subscription's.
Result<VerifiedSnapshot> TakeAlignedSnapshots(dfs::FileSystem& files, const std::string& folder, const Address& source,
                                              const std::vector<TableName>& tables, Connection& gateway,
                                              const TableName& any_copy);

}  // namespace tusk::databases
