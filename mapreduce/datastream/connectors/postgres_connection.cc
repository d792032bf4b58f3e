#include "mapreduce/datastream/connectors/postgres_connection.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::stream {
namespace {

std::string LibpqMessage(const pg_conn* connection) {
  std::string message(text::Trim(pq::ErrorMessage(connection)));
  std::erase(message, '\t');
  std::ranges::replace(message, '\n', ' ');
  return message;
}

}  // namespace

Result<std::unique_ptr<PostgresConnection>> PostgresConnection::Open(const std::string& connection) {
  TUSK_TRY(pq::CheckConnectionString(connection));
  // The string overrides what stands before dbname. The timeouts end a wait for a machine that has vanished.
  const pq::Parameters parameters{{"fallback_application_name", "tusk stream"},
                                  {"connect_timeout", "10"},
                                  {"keepalives_idle", "10"},
                                  {"keepalives_interval", "5"},
                                  {"keepalives_count", "4"},
                                  {"tcp_user_timeout", "30000"},
                                  {"dbname", connection},
                                  {"client_encoding", "UTF8"}};
  TUSK_ASSIGN(pq::ConnectionPointer handle, pq::Connect(parameters, pq::Dbname::kMayBeConnectionString));
  if (!pq::IsConnected(handle.get())) return IoError(LibpqMessage(handle.get()));
  return std::unique_ptr<PostgresConnection>(new PostgresConnection(std::move(handle)));
}

Result<std::vector<std::string>> PostgresConnection::Run(const std::string& sql, const std::vector<PostgresValue>& parameters) {
  const pq::ResultPointer result = pq::Execute(handle_.get(), sql, parameters);
  if (pq::HasFailed(result.get())) {
    error_ = pq::DiagnosticsOf(result.get());
    if (error_.sqlstate.empty()) return IoError(LibpqMessage(handle_.get()));
    return IoError(error_.message + ", SQLSTATE " + error_.sqlstate + (error_.detail.empty() ? "" : ": " + error_.detail));
  }
  const auto rows = pq::RowsOf(result.get());
  std::vector<std::string> first_row;
  if (rows.empty()) return first_row;
  for (const pq::Value& value : rows.front()) first_row.push_back(value.value_or(""));
  return first_row;
}

}  // namespace tusk::stream
