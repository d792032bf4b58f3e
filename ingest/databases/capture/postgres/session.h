// A connection to a subscription's PostgreSQL server that notices when the server has gone silent.
//
// Errors: those of PostgresConnection, and kUnavailable for silence. Thread: one at a time.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "ingest/databases/drivers/postgres_connection.h"

namespace tusk::databases::capture {

inline constexpr std::chrono::seconds kMaxSilence{30};

class PostgresSession {
 public:
  // NULL is an empty text.
  using Rows = std::vector<std::vector<std::string>>;
  enum class Use : uint8_t { kQueries, kReplication };
  // A statement that waits for locks or for other transactions may be silent for as long as the server takes new connections.
  enum class Wait : uint8_t { kBriefly, kPatiently };

  static Result<std::unique_ptr<PostgresSession>> Open(const Address& address, Use use);

  // Returns the rows of the last statement. After a statement that starts COPY, the connection is in that mode.
  Result<Rows> Query(const std::string& sql, Wait wait = Wait::kBriefly);
  // Runs COPY ... TO STDOUT. After an error of `take`, the session can only be closed.
  Status CopyOut(const std::string& sql, const std::function<Status(std::span<char> line)>& take);
  // Returns the error with which the server has ended COPY mode, if any.
  Status EndCopy();

  // Waits until the socket has bytes, and returns whether it has. This touches no state of libpq.
  bool AwaitBytes(std::chrono::milliseconds timeout) const;
  Status Silence() const;

  PostgresConnection& connection() { return *connection_; }
  const std::string& sqlstate() const { return sqlstate_; }

 private:
  PostgresSession(Address address, std::unique_ptr<PostgresConnection> connection);
  Status Receive(Wait wait);
  Result<Rows> ReadResults(Wait wait);

  const Address address_;
  const std::unique_ptr<PostgresConnection> connection_;
  const int socket_;
  std::string sqlstate_;
};

}  // namespace tusk::databases::capture
