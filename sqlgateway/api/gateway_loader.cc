#include "sqlgateway/api/gateway_loader.h"

#include <memory>
#include <span>

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/security/use_security.h"
#include "common/text/sql_template.h"

namespace tusk::sql {
namespace {

Sql NameOfLoadedTable(const dialect::Name& name) {
  return name.schema.empty() ? SqlName(name.name) : SqlName(name.schema, name.name);
}

}  // namespace

Status GatewayLoader::Connect() {
  constexpr uint16_t kPostgresPort = 5432;
  if (connection_ && pq::IsConnected(connection_.get())) return OkStatus();
  TUSK_ASSIGN(const auto gateways, rpc::ParseAddressList(addresses_, kPostgresPort));
  std::string hosts, ports;
  for (const net::Endpoint& gateway : gateways) {
    hosts += (hosts.empty() ? "" : ",") + gateway.host;
    ports += (ports.empty() ? "" : ",") + std::to_string(gateway.port);
  }
  TUSK_ASSIGN(const std::string token, security::TokenFor(user_));
  pq::Parameters parameters{{"host", hosts},
                            {"port", ports},
                            {"dbname", "tusk"},
                            {"user", user_},
                            {"password", token},
                            {"sslmode", token.empty() ? "prefer" : "require"},
                            {"application_name", "tusk job"},
                            {"client_encoding", "UTF8"},
                            {"connect_timeout", "10"}};
  pq::IgnoreAccountCredentials(&parameters);
  TUSK_ASSIGN(pq::ConnectionPointer connection, pq::Connect(parameters, pq::Dbname::kNameOnly));
  if (!pq::IsConnected(connection.get())) {
    return Unavailable("the rows for another user's table go through the SQL gateway, but " + user_ + " cannot log in at " +
                       addresses_ + " (sql.address): " + pq::ErrorMessage(connection.get()));
  }
  connection_ = std::move(connection);
  return OkStatus();
}

Status GatewayLoader::StatusOf(const pg_result* result) {
  if (!pq::HasFailed(result)) return OkStatus();
  pq::Diagnostics error = pq::DiagnosticsOf(result);
  if (!error.sqlstate.empty()) return ToStatus({error.sqlstate, error.message, error.detail, error.hint});
  return Unavailable("the SQL gateway at " + addresses_ + " has not answered: " + pq::ErrorMessage(connection_.get()));
}

Status GatewayLoader::Copy(const std::string& sql, const std::function<Result<std::string>()>& next) {
  const Result<pq::ResultPointer> result = pq::CopyIn(connection_.get(), sql, next);
  if (result.ok()) return StatusOf(result->get());
  connection_.reset();
  return result.status();
}

Status GatewayLoader::Check(const warehouse::LoadedTable& table) { return LoadBatches({.table = table}); }

Status GatewayLoader::LoadBatches(const warehouse::BatchLoad& load) {
  const std::string sql =
      FormatSql("COPY {} FROM STDIN (FORMAT {})", NameOfLoadedTable(load.table.name), SqlName(warehouse::kBatchLoadFormat));
  const auto send = [&]() -> Status {
    TUSK_TRY(Connect());
    std::string bytes = warehouse::EncodeBatchLoad(load);
    return Copy(sql, [&bytes]() -> Result<std::string> { return std::exchange(bytes, {}); });
  };
  // The gateway may have closed the connection since the last load. It skips the batches that it has committed.
  const bool was_connected = connection_ != nullptr;
  const Status sent = send();
  const bool is_lost = !connection_ || !pq::IsConnected(connection_.get());
  return !sent.ok() && was_connected && is_lost ? send() : sent;
}

Status GatewayLoader::LoadFilesOnce(dfs::FileSystem& files, const warehouse::LoadedTable& table,
                                    const std::vector<std::string>& paths, const std::string& ticket,
                                    const std::function<void()>& tick) {
  constexpr size_t kReadBytes = 1 << 20;
  TUSK_ASSIGN(const bool was_done, files.Exists(ticket + ".used"));
  if (was_done) return OkStatus();
  TUSK_TRY(Connect());
  TUSK_TRY(StatusOf(pq::Execute(connection_.get(), FormatSql("SET tusk.commit_ticket = {}", SqlString(ticket))).get()));
  size_t opened = 0;
  std::unique_ptr<dfs::InputStream> in;
  const auto next = [&]() -> Result<std::string> {
    tick();
    std::string bytes(kReadBytes, '\0');
    while (in || opened < paths.size()) {
      if (!in) {
        TUSK_ASSIGN(in, files.Open(paths[opened++]));
      }
      TUSK_ASSIGN(const size_t count, in->Read(std::as_writable_bytes(std::span(bytes))));
      if (count > 0) return bytes.substr(0, count);
      in.reset();
    }
    return std::string();
  };
  const Status copied =
      Copy(FormatSql("COPY {} ({}) FROM STDIN (FORMAT csv)", NameOfLoadedTable(table.name), SqlNameList(table.columns)), next);
  connection_.reset();
  if (copied.ok()) return copied;
  TUSK_ASSIGN(const bool is_done, files.Exists(ticket + ".used"));
  return is_done ? OkStatus() : copied;
}

}  // namespace tusk::sql
