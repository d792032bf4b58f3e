#include "sqlgateway/tools/shell/connection.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "dfs/client/umask.h"
#include "sqlgateway/tools/shell/interrupt.h"

namespace tusk::sql::shell {
namespace {

bool IsSet(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && value[0] != '\0';
}

// From the terminal, whatever standard input is.
std::optional<std::string> AskPassword(const std::string& user) {
  const int terminal = ::open("/dev/tty", O_RDWR | O_CLOEXEC);
  if (terminal < 0) return std::nullopt;
  const bool is_in_front = ::tcgetpgrp(terminal) == ::getpgrp();  // one behind would be stopped by asking
  ::close(terminal);
  if (!is_in_front) return std::nullopt;
  const char* password = ::getpass(("Password for user " + user + ": ").c_str());
  if (password == nullptr) return std::nullopt;
  return password;
}

bool NobodyAnswers(const Parameters& parameters) {
  const pq::ParameterArrays arrays(parameters);
  return PQpingParams(arrays.keywords.data(), arrays.values.data(), 1) == PQPING_NO_RESPONSE;
}

// Of libpq's sentence about an address the reason alone: "Connection refused". Nothing: it did not get as far as to an address.
std::string Reason(const std::string& message) {
  const std::string first = message.substr(0, message.find('\n'));
  const size_t colon = first.rfind("failed: ");
  return colon == std::string::npos ? "" : first.substr(colon + 8);
}

// The server may be another than the configured gateway.
bool LeadsElsewhere(const Target& target) {
  return !target.host.empty() || IsSet("PGHOST") || IsSet("PGHOSTADDR") || IsSet("PGSERVICE") ||
         target.database.find_first_of("=:") != std::string::npos;
}

bool HasUnusualUmask(const Target& target) { return target.umask && *target.umask != dfs::ClientOptions().umask; }

// A setting of the startup packet outlasts RESET ALL. Another server, such as a pooler, may refuse it, so it is not sent there
// without need. The options of a service would be lost.
bool SendsUmaskAtStart(const Target& target) {
  if (IsSet("PGSERVICE") || target.database.find("service") != std::string::npos) return false;
  return HasUnusualUmask(target) || (target.umask && !LeadsElsewhere(target));
}

// The options of a service or of a connection string take the place of ours.
Status SetUmaskIfUnsent(const Target& target, PGconn* connection) {
  const char* const options = PQoptions(connection);
  if (!HasUnusualUmask(target) || (options != nullptr && std::string_view(options).find("tusk.umask=") != std::string_view::npos))
    return OkStatus();
  const ResultPointer result =
      pq::Execute(connection, FormatSql("SET tusk.umask = {}", SqlString(dfs::FormatUmask(*target.umask))));
  return PQresultStatus(result.get()) == PGRES_COMMAND_OK ? OkStatus() : FailedPrecondition(pq::ErrorMessage(connection));
}

}  // namespace

Parameters ParametersOf(const Target& target) {
  Parameters parameters = {{"fallback_application_name", "tusk sql"}, {"client_encoding", "UTF8"}};
  std::string hosts, ports;
  for (const std::string_view address : text::SplitNonEmpty(target.address, ", ")) {
    const size_t colon = address.rfind(':');
    hosts += "," + std::string(address.substr(0, colon));
    ports += "," + std::string(colon == std::string_view::npos ? "" : address.substr(colon + 1));
  }
  // libpq wants a port for each host, or one for all.
  if (!target.host.empty() || IsSet("PGHOST") || IsSet("PGHOSTADDR")) ports = ports.substr(0, ports.find(',', 1));
  // A service of pg_service.conf names its server itself; libpq would prefer ours.
  if (!hosts.empty() && !IsSet("PGSERVICE")) {
    if (!IsSet("PGHOST") && !IsSet("PGHOSTADDR")) parameters.emplace_back("host", hosts.substr(1));
    if (!IsSet("PGPORT")) parameters.emplace_back("port", ports.substr(1));
  }
  if (!IsSet("PGUSER") && !IsSet("PGSERVICE")) parameters.emplace_back("user", LoginName());
  if (!IsSet("PGCONNECT_TIMEOUT")) parameters.emplace_back("connect_timeout", "10");
  if (SendsUmaskAtStart(target)) {
    const std::string more = IsSet("PGOPTIONS") ? std::string(" ") + std::getenv("PGOPTIONS") : "";
    parameters.emplace_back("options", "-c tusk.umask=" + dfs::FormatUmask(*target.umask) + more);
  }
  if (!target.database.empty()) parameters.emplace_back("dbname", target.database);
  for (const auto& [keyword, value] : {std::pair("host", &target.host), {"port", &target.port}, {"user", &target.user}}) {
    if (!value->empty()) parameters.emplace_back(keyword, *value);
  }
  if (!target.password.empty()) parameters.emplace_back("password", target.password);
  if (target.requires_tls && !IsSet("PGSSLMODE")) parameters.emplace_back("sslmode", "require");
  if (!target.token.empty() && !LeadsElsewhere(target)) {
    parameters.emplace_back("password", target.token);
    parameters.emplace_back("gssencmode", "disable");  // Otherwise a Kerberos ticket would take the token's place.
    parameters.emplace_back("sslmode", "require");
  }
  return parameters;
}

Result<ConnectionPointer> Connect(const Target& target) {
  Parameters parameters = ParametersOf(target);
  ConnectionPointer connection;
  bool asked = false;
  if (target.ask_password) {
    if (const auto password = AskPassword(target.user.empty() ? LoginName() : target.user))
      parameters.emplace_back("password", *password);
    asked = true;
  }
  while (true) {
    TUSK_ASSIGN(connection, pq::Connect(parameters, pq::Dbname::kMayBeConnectionString));
    if (pq::IsConnected(connection.get())) {
      TUSK_TRY(SetUmaskIfUnsent(target, connection.get()));
      return connection;
    }
    if (asked || PQconnectionNeedsPassword(connection.get()) == 0) break;
    asked = true;
    const auto password = AskPassword(PQuser(connection.get()));
    if (!password) break;
    parameters.emplace_back("password", *password);
  }
  const std::string message = pq::ErrorMessage(connection.get());
  const char* host = PQhost(connection.get());
  const std::string reason = Reason(message);
  if (host == nullptr || reason.empty() || !NobodyAnswers(parameters)) return FailedPrecondition(message);
  return Unavailable("no SQL gateway answers at " + std::string(host) + ":" + PQport(connection.get()) + " (" + reason +
                     "); start it with `tusk sqlgateway`, or name another with -h HOST -p PORT");
}

Parameters ParametersOf(PGconn* connection) {
  Parameters parameters;
  PQconninfoOption* options = PQconninfo(connection);
  for (const PQconninfoOption* option = options; option != nullptr && option->keyword != nullptr; ++option) {
    if (option->val != nullptr && option->val[0] != '\0') parameters.emplace_back(option->keyword, option->val);
  }
  PQconninfoFree(options);
  return parameters;
}

Result<Rows> Ask(PGconn* connection, const std::string& sql) {
  const CancelOnInterrupt cancel(connection);
  const ResultPointer result = pq::Execute(connection, sql);
  if (PQresultStatus(result.get()) != PGRES_TUPLES_OK) return FailedPrecondition(pq::ErrorMessage(connection));
  Rows rows;
  for (const auto& values : pq::RowsOf(result.get())) {
    auto& row = rows.emplace_back();
    for (const pq::Value& value : values) row.push_back(value.value_or(""));
  }
  return rows;
}

}  // namespace tusk::sql::shell
