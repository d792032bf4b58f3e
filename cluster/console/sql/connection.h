// A connection to the SQL gateway with the credentials of one of the console's users.
//
// Errors: kUnavailable if the gateway cannot be reached or the connection breaks, and otherwise the gateway's own, as
//         sqlgateway/values/protocol/sql_error.h encodes them.
// Thread: one at a time, except for Abandon.
#pragma once

#include <libpq-fe.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/console/web/caller.h"
#include "common/net/endpoint.h"
#include "common/postgres/connection.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::console {

using pq::ResultPointer;

struct Gateway {
  // A connection goes to the first one that answers.
  std::vector<net::Endpoint> addresses;
  // Once this is set, no connection waits for a result any longer.
  std::shared_ptr<std::atomic<bool>> is_stopping = std::make_shared<std::atomic<bool>>(false);
};

class GatewayConnection {
 public:
  // `options` are settings of the session, as in PGOPTIONS.
  static Result<std::unique_ptr<GatewayConnection>> Open(const Gateway& gateway, const Caller& caller,
                                                         const std::string& options);

  PGconn* get() const { return connection_.get(); }
  // Runs one statement whose result is small. After `timeout`, it cancels the statement, and the connection is of no further use.
  Result<ResultPointer> Query(const std::string& statement, const std::vector<std::string>& parameters = {},
                              std::optional<std::chrono::seconds> timeout = std::chrono::seconds(60));

  // Waits for the next result of what was sent, which is null after the last one. It calls `tick` before each wait, which is short.
  Result<ResultPointer> NextResult(const std::function<Status()>& tick);
  // Waits briefly for more bytes from the gateway.
  Status Receive();
  // Asks the gateway to cancel the statement that runs. A request that arrives before the statement has begun does nothing.
  void RequestCancel();
  // Ends all waiting with an error. Closing the connection then ends the statement.
  void Abandon() { is_abandoned_ = true; }

 private:
  GatewayConnection(Gateway gateway, pq::ConnectionPointer connection)
      : gateway_(std::move(gateway)), connection_(std::move(connection)) {}

  const Gateway gateway_;
  const pq::ConnectionPointer connection_;
  std::atomic<bool> is_abandoned_ = false;
};

// Takes an error or a notice.
sql::SqlError ErrorOf(const PGresult* result);
Status LostConnection(const PGconn* connection);

}  // namespace tusk::console
