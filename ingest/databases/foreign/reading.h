// Answers the SQL worker's requests to describe and read tables (sqlgateway/storage/remote/foreign_requests.h).
//
// Errors: those of the drivers and of the link. Thread: one.
#pragma once

#include "ingest/databases/drivers/address.h"
#include "sqlgateway/storage/remote/connector_link.h"
#include "sqlgateway/storage/remote/foreign_requests.h"

namespace tusk::databases::foreign {

Result<std::vector<std::string>> DescribeTables(const Address& address, const sql::remote::ForeignRequest& request);

// Serves this request and all later ones from one snapshot. It returns only with an error.
Status ServeReads(const Address& address, sql::remote::ForeignRequest request, sql::remote::ConnectorLink& worker);

}  // namespace tusk::databases::foreign
