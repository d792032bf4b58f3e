#include "cluster/console/sql/connection.h"

#include <poll.h>
#include <sys/socket.h>

#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/encoding.h"

namespace tusk::console {
namespace {

constexpr int kReceiveWaitMs = 50;

}  // namespace

Result<std::unique_ptr<GatewayConnection>> GatewayConnection::Open(const Gateway& gateway, const Caller& caller,
                                                                   const std::string& options) {
  std::string hosts, ports;
  for (const net::Endpoint& address : gateway.addresses) {
    hosts += "," + address.host;
    ports += "," + std::to_string(address.port);
  }
  pq::Parameters parameters{{"host", hosts.substr(1)},   {"port", ports.substr(1)},
                            {"dbname", "tusk"},          {"user", caller.user},
                            {"password", caller.token},  {"sslmode", caller.token.empty() ? "prefer" : "require"},
                            {"options", options},        {"application_name", "tusk console"},
                            {"client_encoding", "UTF8"}, {"connect_timeout", "10"}};
  pq::IgnoreAccountCredentials(&parameters);
  TUSK_ASSIGN(pq::ConnectionPointer connection, pq::Connect(parameters, pq::Dbname::kNameOnly));
  if (!pq::IsConnected(connection.get())) {
    if (caller.token.empty() && PQconnectionUsedPassword(connection.get()) != 0) {
      return Unavailable(
          "the SQL gateway asks for a password (sql.authentication), and the console has one only in a secured cluster; use tusk "
          "sql");
    }
    return Unavailable("the console cannot log in to the SQL gateway: " + pq::ErrorMessage(connection.get()));
  }
  PQsetNoticeProcessor(
      connection.get(), [](void*, const char*) {}, nullptr);
  return std::unique_ptr<GatewayConnection>(new GatewayConnection(gateway, std::move(connection)));
}

Result<ResultPointer> GatewayConnection::Query(const std::string& statement, const std::vector<std::string>& parameters,
                                               std::optional<std::chrono::seconds> timeout) {
  std::vector<const char*> values;
  for (const std::string& parameter : parameters) values.push_back(parameter.c_str());
  if (PQsendQueryParams(get(), statement.c_str(), static_cast<int>(values.size()), nullptr, values.data(), nullptr, nullptr, 0) ==
      0)
    return LostConnection(get());
  const auto begin = std::chrono::steady_clock::now();
  const auto check_time = [&]() -> Status {
    if (!timeout || std::chrono::steady_clock::now() - begin < *timeout) return OkStatus();
    RequestCancel();
    return Unavailable("the SQL gateway has not answered within " + std::to_string(timeout->count()) +
                       " s; its page shows whether all of its workers are busy");
  };
  ResultPointer last;
  while (true) {
    TUSK_ASSIGN(ResultPointer result, NextResult(check_time));
    if (!result) break;
    if (!last || PQresultStatus(last.get()) != PGRES_FATAL_ERROR) last = std::move(result);
  }
  if (!last || PQstatus(get()) != CONNECTION_OK) return LostConnection(get());
  if (PQresultStatus(last.get()) == PGRES_FATAL_ERROR) return sql::ToStatus(ErrorOf(last.get()));
  return last;
}

Result<ResultPointer> GatewayConnection::NextResult(const std::function<Status()>& tick) {
  while (PQisBusy(get()) != 0) {
    TUSK_TRY(tick());
    TUSK_TRY(Receive());
  }
  return ResultPointer(PQgetResult(get()));
}

Status GatewayConnection::Receive() {
  if (*gateway_.is_stopping) return Unavailable("the console is stopping");
  if (is_abandoned_) {
    // Otherwise libpq would send Terminate, after which the gateway lets the statement finish.
    ::shutdown(PQsocket(get()), SHUT_RDWR);
    return Unavailable("the connection to the SQL gateway was closed while a statement ran");
  }
  pollfd socket{PQsocket(get()), POLLIN, 0};
  ::poll(&socket, 1, kReceiveWaitMs);
  return PQconsumeInput(get()) == 0 ? LostConnection(get()) : OkStatus();
}

void GatewayConnection::RequestCancel() {
  PGcancel* const cancel = PQgetCancel(get());
  if (cancel == nullptr) return;
  char message[256];
  PQcancel(cancel, message, sizeof message);
  PQfreeCancel(cancel);
}

sql::SqlError ErrorOf(const PGresult* result) {
  const pq::Diagnostics fields = pq::DiagnosticsOf(result);
  sql::SqlError error{text::RepairUtf8(fields.sqlstate), text::RepairUtf8(fields.message), text::RepairUtf8(fields.detail),
                      text::RepairUtf8(fields.hint), std::strtoull(fields.position.c_str(), nullptr, 10)};
  // The errors of libpq itself have no fields.
  if (error.code.empty()) error.code = sql::sqlstate::kInternal;
  if (error.message.empty()) error.message = text::RepairUtf8(pq::ErrorMessage(result));
  return error;
}

Status LostConnection(const PGconn* connection) {
  const std::string reason = pq::ErrorMessage(connection);
  return Unavailable("the connection to the SQL gateway was lost: " + reason.substr(0, reason.find('\n')));
}

}  // namespace tusk::console
