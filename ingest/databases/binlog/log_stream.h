// A connection on which the server sends its binary log, as it does to a replica.
//
// An idle server sends a heartbeat ten times a second, so Next returns that often.
// Errors: kNotFound if the server no longer has the log from the given position on; kUnavailable if it is lost or silent.
// Thread: one.
#pragma once

#include "ingest/databases/binlog/gtid.h"
#include "ingest/databases/drivers/mysql_connection.h"

namespace tusk::databases::binlog {

class LogStream {
 public:
  // The server closes an older connection with the same `server_id`.
  static Result<LogStream> Open(const Address& address, const GtidSet& after, uint32_t server_id);

  // Returns the next event, which is valid until the next call.
  Result<std::string_view> Next();

 private:
  LogStream(std::unique_ptr<MysqlConnection> session, std::string start)
      : session_(std::move(session)), start_(std::move(start)) {}

  std::unique_ptr<MysqlConnection> session_;
  std::string start_;
  bool has_begun_ = false;
};

}  // namespace tusk::databases::binlog
