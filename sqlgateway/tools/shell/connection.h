// A connection to the gateway, or to any other server that speaks PostgreSQL's protocol.
//
// Errors: kUnavailable when nobody answers there, with what to start; kFailedPrecondition when the server says no; a failed question has the
//         server's own words.
// Thread: one.
#pragma once

#include <libpq-fe.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "common/postgres/connection.h"
#include "sqlgateway/tools/shell/flags.h"

namespace tusk::sql::shell {

using pq::ConnectionPointer;
using pq::Parameters;
using pq::ResultPointer;

// Those for PQconnectdbParams with expand_dbname: of two that are the same the later one counts.
Parameters ParametersOf(const Target& target);

Result<ConnectionPointer> Connect(const Target& target);

// The parameters that a connection was made with, password included.
Parameters ParametersOf(PGconn* connection);

// A question of the shell itself, whose answer is small.
using Rows = std::vector<std::vector<std::string>>;
Result<Rows> Ask(PGconn* connection, const std::string& sql);

}  // namespace tusk::sql::shell
