// A connection to a PostgreSQL server through libpq, which is loaded when it is first needed.
//
// Errors: kUnimplemented: libpq is not installed. kInvalidArgument: the connection string is malformed. kIoError: the server cannot
//         be reached or refuses the statement; sqlstate() then says why.
// Thread: one; blocks.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::stream {

// A value in its text form, or NULL.
using PostgresValue = std::optional<std::string>;

class PostgresConnection {
 public:
  static Result<std::unique_ptr<PostgresConnection>> Open(const std::string& connection);
  PostgresConnection(const PostgresConnection&) = delete;
  ~PostgresConnection();

  // Returns the first row of the result, which is empty if there is none. Without parameters, `sql` may have several statements.
  // A parameter must not contain a NUL.
  Result<std::vector<std::string>> Run(const std::string& sql, const std::vector<PostgresValue>& parameters = {});
  // Of the last error: its code, and the server's function that raised it. Both are empty if the server did not answer.
  const std::string& sqlstate() const { return sqlstate_; }
  const std::string& routine() const { return routine_; }

 private:
  explicit PostgresConnection(void* handle) : handle_(handle) {}

  void* const handle_;
  std::string sqlstate_, routine_;
};

}  // namespace tusk::stream
