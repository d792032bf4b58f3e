// The requests of one AppendRows call, apart from gRPC: each is checked, packed, and given to its table.
//
// Thread: one request after the other, on any; replies come on any, also before the call returns, and for different tables in any order.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "ingest/write_api/row_decoder.h"
#include "ingest/write_api/tables.h"

namespace tusk::sql::ingest {

inline constexpr uint64_t kMaxRequestBytes = 20 << 20;

class Connection {
 public:
  // With a refusal that ends the connection, that is the call's status, and the response is not sent.
  using Reply = std::function<void(api::AppendRowsResponse response, const std::optional<Refusal>& refusal)>;
  Connection(Tables& tables, std::string user) : tables_(tables), user_(std::move(user)) {}

  // Without waiting for the DFS or the engine. False: it needs them, and nothing has happened; Take it on a thread that may wait.
  bool TryTakeWithoutBlocking(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply);
  void Take(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply);

 private:
  struct ClientSchema;  // the schema that the client knows
  struct Target {
    std::shared_ptr<OpenTable> table;
    TimePoint checked{};  // that the user may write it
    std::shared_ptr<ClientSchema> client_schema;
    catalog::Privileges held = 0;  // those that have been checked since then
  };
  enum class Blocking { kForbidden, kAllowed };
  bool Run(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply, Blocking blocking);
  std::optional<Refusal> LookUp(Target* target);
  std::variant<PackedBatch, Refusal> Pack(const api::AppendRowsRequest& request, uint64_t bytes, const OpenTable& table,
                                          const SchemaPtr& schema);
  void Submit(const Target& target, Append append, uint64_t bytes, const Reply& reply);
  void Refuse(const Refusal& refusal, const RowErrors& errors, const Reply& reply) const;

  Tables& tables_;
  const std::string user_;
  std::string stream_name_;
  Result<StreamPath> stream_ = InvalidArgument("The first request of a connection needs write_stream; name the stream there.");
  RowDecoder form_;
  bool schema_may_be_stale_ = true;        // the table's: it may be newer than its last answer
  std::map<std::string, Target> targets_;  // by the table's name
};

}  // namespace tusk::sql::ingest
