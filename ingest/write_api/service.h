// BigQueryWrite for gRPC. Single calls wait on threads of its own; AppendRows is left to append_call.h.
//
// Thread: any.
#pragma once

#include <grpcpp/server_context.h>

#include <optional>
#include <string>
#include <variant>

#include "common/net/token.h"
#include "ingest/protocol/storage_write.grpc.pb.h"
#include "ingest/write_api/messages.h"
#include "ingest/write_api/tables.h"

namespace tusk::sql::ingest {

grpc::Status ToGrpc(const Refusal& refusal, const std::string& entity);

class Service final : public api::BigQueryWrite::WithRawMethod_AppendRows<api::BigQueryWrite::Service> {
 public:
  // With a secret callers show a token; else they are who they say, or this process's user.
  Service(Tables& tables, std::optional<net::WireKey> secret) : tables_(tables), secret_(secret) {}
  std::variant<std::string, Refusal> UserOf(const grpc::ServerContext& call) const;
  // A call that stays open is checked again with each of its requests.
  std::optional<Refusal> RefusalIfRevoked(const grpc::ServerContext& call) const;

  grpc::Status CreateWriteStream(grpc::ServerContext* call, const api::CreateWriteStreamRequest* request,
                                 api::WriteStream* reply) override;
  grpc::Status GetWriteStream(grpc::ServerContext* call, const api::GetWriteStreamRequest* request,
                              api::WriteStream* reply) override;
  grpc::Status FinalizeWriteStream(grpc::ServerContext* call, const api::FinalizeWriteStreamRequest* request,
                                   api::FinalizeWriteStreamResponse* reply) override;
  grpc::Status BatchCommitWriteStreams(grpc::ServerContext* call, const api::BatchCommitWriteStreamsRequest* request,
                                       api::BatchCommitWriteStreamsResponse* reply) override;
  grpc::Status FlushRows(grpc::ServerContext* call, const api::FlushRowsRequest* request, api::FlushRowsResponse* reply) override;

 private:
  Answer AskTable(const grpc::ServerContext& call, const Result<TablePath>& table, Request request);
  Answer AskStream(const grpc::ServerContext& call, const std::string& name, const std::function<Request(StreamId)>& request);

  Tables& tables_;
  const std::optional<net::WireKey> secret_;
};

}  // namespace tusk::sql::ingest
