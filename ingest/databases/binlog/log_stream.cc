#include "ingest/databases/binlog/log_stream.h"

#include <mysqld_error.h>

#include <thread>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/binlog/cursor.h"
#include "ingest/databases/binlog/server.h"

namespace tusk::databases::binlog {
namespace {

// MariaDB's client library has no name for MySQL's command.
constexpr auto kDumpByGtidCommand = static_cast<enum_server_command>(30);
constexpr uint64_t kFirstEventOffset = 4;

// A server accepts transactions that it has never heard of, if they are of another server or domain. MySQL sends a transaction
// shortly before it counts as executed.
Status CheckServerHas(MysqlConnection& session, const GtidSet& position) {
  for (int attempt = 0;; ++attempt) {
    TUSK_ASSIGN(const GtidSet logged, ReadLoggedGtids(session));
    if (logged.Contains(position)) return OkStatus();
    if (attempt == 20)
      return NotFound("the subscription is at " + position.ToString() + ", but the server has logged only \"" +
                      logged.ToString() + "\"; it is another server, or has lost transactions");
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
}

// Neither request names a file.
std::string DumpRequest(const GtidSet& after, uint32_t server_id) {
  std::string request;
  if (after.flavor() == Flavor::kMariaDb) {
    AppendLittle(kFirstEventOffset, 4, &request);
    AppendLittle(0, 2, &request);
    AppendLittle(server_id, 4, &request);
    return request;
  }
  const std::string set = after.Encode();
  AppendLittle(0, 2, &request);
  AppendLittle(server_id, 4, &request);
  AppendLittle(0, 4, &request);
  AppendLittle(kFirstEventOffset, 8, &request);
  AppendLittle(set.size(), 4, &request);
  return request + set;
}

}  // namespace

Result<LogStream> LogStream::Open(const Address& address, const GtidSet& after, uint32_t server_id) {
  TUSK_ASSIGN(auto session, OpenSession(address));
  TUSK_TRY(CheckServerHas(*session, after));
  // The checksum that is named here applies only to events before the first format description. The period is in nanoseconds.
  TUSK_TRY(session->Execute(
      "SET @master_binlog_checksum = 'NONE', @source_binlog_checksum = 'NONE', @master_heartbeat_period = 100000000, "
      "@source_heartbeat_period = 100000000"));
  if (session->is_mariadb())
    TUSK_TRY(session->Execute(
        FormatSql("SET @mariadb_slave_capability = 4, @slave_connect_state = {}", session->TextArgument(after.ToString()))));
  const std::string request = DumpRequest(after, server_id);
  MYSQL* const handle = session->handle();
  if (handle->methods->db_command(handle, session->is_mariadb() ? COM_BINLOG_DUMP : kDumpByGtidCommand, request.data(),
                                  request.size(), 1, nullptr) != 0)
    return session->Failure();
  return LogStream(std::move(session), after.ToString());
}

Result<std::string_view> LogStream::Next() {
  MYSQL* const handle = session_->handle();
  const auto size = mysql_net_read_packet(handle);
  if (size == packet_error || size == 0) {
    const std::string message = session_->Failure().message();
    const unsigned error = mysql_errno(handle);
    if (error == ER_MASTER_FATAL_ERROR_READING_BINLOG && !has_begun_)
      return NotFound("the binary log after \"" + start_ +
                      "\" is purged or lost; keep it longer with binlog_expire_logs_seconds (" + message + ")");
    if (error == ER_SPECIFIC_ACCESS_DENIED_ERROR || error == ER_ACCESS_DENIED_ERROR)
      return FailedPrecondition("the user may not read the binary log; grant REPLICATION SLAVE (" + message + ")");
    return Unavailable("the connection for the binary log has ended, or was silent for 30 seconds (" + message + ")");
  }
  const std::string_view packet(reinterpret_cast<const char*>(handle->net.read_pos), size);
  if (packet[0] != 0) return Unavailable("the server has stopped sending its binary log");
  has_begun_ = true;
  return packet.substr(1);
}

}  // namespace tusk::databases::binlog
