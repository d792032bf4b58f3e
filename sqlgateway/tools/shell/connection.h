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
#include "sqlgateway/tools/shell/flags.h"

namespace tusk::sql::shell {

struct FreePostgres {
  void operator()(PGconn* connection) const { PQfinish(connection); }
  void operator()(PGresult* result) const { PQclear(result); }
};
using ConnectionPointer = std::unique_ptr<PGconn, FreePostgres>;
using ResultPointer = std::unique_ptr<PGresult, FreePostgres>;

using Parameters = std::vector<std::pair<std::string, std::string>>;
// Those for PQconnectdbParams with expand_dbname: of two that are the same the later one counts.
Parameters ParametersOf(const Target& target);

// Keyword and value arrays as libpq wants them; refers to the parameters.
struct ParameterArrays {
  explicit ParameterArrays(const Parameters& parameters);
  std::vector<const char*> keywords, values;
};

Result<ConnectionPointer> Connect(const Target& target);

// The parameters that a connection was made with, password included.
Parameters ParametersOf(PGconn* connection);

// A question of the shell itself, whose answer is small.
using Rows = std::vector<std::vector<std::string>>;
Result<Rows> Ask(PGconn* connection, const std::string& sql);

// A server's message without line end at its end.
std::string MessageOf(const char* text);

}  // namespace tusk::sql::shell
