// tusk_sqlforeign: connects to another database for one statement of a SQL worker; see sqlgateway/storage/remote/foreign_requests.h.
#include <cstdlib>

#include "common/base/try.h"
#include "common/config/config.h"
#include "ingest/databases/foreign/login.h"
#include "ingest/databases/foreign/reading.h"
#include "ingest/databases/foreign/writing.h"
#include "sqlgateway/storage/remote/environment.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::databases::foreign {
namespace {

Result<std::string> AllowedDatabases() {
  config::Config::Sources sources;
  if (const char* const file = std::getenv("TUSK_CONF")) sources.file = file;
  sources.allow_unknown_sections = true;
  TUSK_ASSIGN(const config::Config config, config::Config::Load({sql::kSqlSettings}, sources));
  return config.Get(sql::kAllowedDatabases);
}

// Returns the last answer.
Result<std::vector<std::string>> ServeWorker(sql::remote::ConnectorLink& worker) {
  using Action = sql::remote::ForeignRequest::Action;
  TUSK_ASSIGN(const sql::remote::ConnectorMessage message, worker.Receive());
  TUSK_ASSIGN(const sql::remote::ForeignRequest request, sql::remote::DecodeForeignRequest(message.body));
  TUSK_ASSIGN(const std::string allowed, AllowedDatabases());
  Notices notices;
  if (request.action == Action::kCheckServer) {
    TUSK_TRY(ServerAddress(request.login, allowed, notices).status());
  } else if (request.action == Action::kCheckMapping) {
    TUSK_TRY(CheckMappingOptions(request.login));
  } else {
    TUSK_ASSIGN(const Address address, LoginAddress(request.login, allowed));
    TUSK_TRY(CheckPasswordIsUsed(request.login, address));
    if (request.action != Action::kRead && request.action != Action::kWrite) return DescribeTables(address, request);
    TUSK_TRY(request.action == Action::kRead ? ServeReads(address, request, worker) : ServeWrite(address, request, worker));
  }
  return notices;
}

// The drivers' errors have no SQLSTATE. These are connection_failure and fdw_error.
Status WithSqlState(const Status& error) {
  const bool is_of_source = error.code() == Code::kUnavailable || error.code() == Code::kFailedPrecondition;
  if (!is_of_source || sql::DecodeSqlError(error.message())) return error;
  return sql::Refuse(error.code() == Code::kUnavailable ? "08006" : "HV000", error.message());
}

}  // namespace
}  // namespace tusk::databases::foreign

int main() {
  tusk::sql::remote::ForgetDatabaseEnvironment();
  const auto worker = tusk::sql::remote::ConnectorLink::ToWorker();
  const auto answer = tusk::databases::foreign::ServeWorker(*worker);
  return worker->Answer(answer.ok() ? answer : tusk::databases::foreign::WithSqlState(answer.status())).ok() ? 0 : 1;
}
