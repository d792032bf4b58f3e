// A session of PostgreSQL's protocol, with a source database or with Tusk's SQL gateway. Closing it rolls its transaction back.
//
// Errors: the server's message, after the name of the peer; kUnavailable if the connection is lost.
// Thread: one at a time.
#pragma once

#include <libpq-fe.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "ingest/databases/options.h"
#include "ingest/databases/type_mapping.h"

namespace tusk::databases {

class Connection {
 public:
  // `peer` names the server in messages.
  static Result<Connection> Open(std::string peer, const ConnectionParameters& parameters);

  Status Execute(const std::string& sql);
  // Returns a small result. NULL is an empty text.
  Result<std::vector<std::vector<std::string>>> Query(const std::string& sql);
  // Returns the first value of the result, or an empty text if it has no row.
  Result<std::string> Value(const std::string& sql);
  // Returns the columns of a query without reading its rows. A domain appears as its base type.
  Result<std::vector<Column>> Describe(const std::string& select);

  // Calls `take` with each row of the query, as a tuple of binary COPY.
  Status ReadTuples(const std::string& select, const std::function<Status(std::string_view)>& take);

  // These load tuples of binary COPY. `target` is a table with a list of columns. EndLoad returns the number of rows.
  Status BeginLoad(const std::string& target);
  Status WriteTuples(std::string_view tuples);
  Result<uint64_t> EndLoad();

 private:
  using Reply = std::unique_ptr<PGresult, decltype(&PQclear)>;

  Connection(std::string peer, PGconn* connection) : peer_(std::move(peer)), connection_(connection, PQfinish) {}
  Result<Reply> Check(PGresult* result);
  Result<uint64_t> EndCopy();
  Status Failure() const;

  std::string peer_;
  std::unique_ptr<PGconn, decltype(&PQfinish)> connection_;
};

}  // namespace tusk::databases
