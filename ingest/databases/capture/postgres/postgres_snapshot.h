// A snapshot of PostgreSQL with its exact position in the log. A temporary slot gives both, after the writing transactions that
// are open have ended.
//
// Errors: those of the session; kAborted if a table has been rewritten just after the snapshot. Thread: one.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/postgres/session.h"
#include "ingest/databases/drivers/address.h"

namespace tusk::databases::capture {

Result<std::unique_ptr<SourceSnapshot>> TakePostgresSnapshot(const Address& address, const std::vector<std::string>& publications,
                                                             const std::vector<TableName>& tables);

// A snapshot waits for the open writing transactions. This notes them in `awaited` and gives them a moment, or checks at once those
// that an earlier call has noted.
Result<bool> HaveWritersEnded(PostgresSession& session, std::string* awaited);
Result<bool> IsLargePostgresTable(PostgresSession& session, const TableName& table);

}  // namespace tusk::databases::capture
