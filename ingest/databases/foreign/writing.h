// Answers the SQL worker's requests to write rows to a table (sqlgateway/storage/remote/foreign_requests.h).
//
// Errors: those of the writer and of the link. The rows are then rolled back, unless the error says otherwise. Thread: one.
#pragma once

#include "ingest/databases/drivers/address.h"
#include "sqlgateway/storage/remote/connector_link.h"
#include "sqlgateway/storage/remote/foreign_requests.h"

namespace tusk::databases::foreign {

// Returns when the rows are committed, and leaves the last answer to the caller.
Status ServeWrite(const Address& address, const sql::remote::ForeignRequest& request, sql::remote::ConnectorLink& worker);

}  // namespace tusk::databases::foreign
