// The PostgreSQL sink's connection: its timeouts, and its errors as the stream's status shows them.
//
// Errors: kUnimplemented: libpq is not installed. kInvalidArgument: the connection string is malformed. kIoError: the server cannot
//         be reached or refuses the statement; sqlstate() then says why.
// Thread: one; blocks.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/postgres/connection.h"

namespace tusk::stream {

using PostgresValue = pq::Value;

class PostgresConnection {
 public:
  static Result<std::unique_ptr<PostgresConnection>> Open(const std::string& connection);

  // Returns the first row of the result, which is empty if there is none. Without parameters, `sql` may have several statements.
  // A parameter must not contain a NUL.
  Result<std::vector<std::string>> Run(const std::string& sql, const std::vector<PostgresValue>& parameters = {});
  // Of the last error: its code, and the server's function that raised it. Both are empty if the server did not answer.
  const std::string& sqlstate() const { return error_.sqlstate; }
  const std::string& routine() const { return error_.routine; }

 private:
  explicit PostgresConnection(pq::ConnectionPointer handle) : handle_(std::move(handle)) {}

  const pq::ConnectionPointer handle_;
  pq::Diagnostics error_;
};

}  // namespace tusk::stream
