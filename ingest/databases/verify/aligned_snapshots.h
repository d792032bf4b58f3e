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

// Begins a transaction of the gateway that sees all tables as they are now.
Status BeginTuskSnapshot(Connection& gateway, const TableName& any_table);

// Returns the connection with the source's snapshot, and begins Tusk's. `folder` is the subscription's.
Result<std::unique_ptr<Connection>> TakeAlignedSnapshots(dfs::FileSystem& files, const std::string& folder, const Address& source,
                                                         const std::vector<TableName>& tables, Connection& gateway,
                                                         const TableName& any_copy);

}  // namespace tusk::databases
