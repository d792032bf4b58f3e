// Turns the options of a server and a user mapping into an address that the operator allows.
//
// Errors: SQL errors, as postgres_fdw has them. Thread: pure functions, except for CheckPasswordIsUsed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ingest/databases/drivers/address.h"
#include "sqlgateway/storage/remote/foreign_requests.h"

namespace tusk::databases::foreign {

using Notices = std::vector<std::string>;

// `allowed` is the setting sql.allowed_databases.
Result<Address> ServerAddress(const sql::remote::ForeignLogin& login, std::string_view allowed, Notices& notices);
Status CheckMappingOptions(const sql::remote::ForeignLogin& login);
Result<Address> LoginAddress(const sql::remote::ForeignLogin& login, std::string_view allowed);

// A database may trust the gateway's machine. Only superusers may rely on that, so this connects once on behalf of others.
Status CheckPasswordIsUsed(const sql::remote::ForeignLogin& login, const Address& address);

}  // namespace tusk::databases::foreign
