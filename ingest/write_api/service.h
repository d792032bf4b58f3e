// BigQueryWrite for gRPC. Single calls wait on threads of its own; AppendRows is left to append_calls.h.
//
// Thread: any.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "common/grpc/methods.h"
#include "common/net/token.h"
#include "ingest/write_api/messages.h"
#include "ingest/write_api/tables.h"

namespace tusk::sql::ingest {

inline const std::string kMethodPrefix = "/google.cloud.bigquery.storage.v1.BigQueryWrite/";

grpc::Status ToGrpc(const Refusal& refusal, const std::string& entity);

class Service {
 public:
  // With a secret callers show a token; else they are who they say, or this process's user.
  Service(Tables& tables, std::optional<net::WireKey> secret) : tables_(tables), secret_(secret) {}
  void AddTo(serve::GrpcMethods& methods);
  std::variant<std::string, Refusal> UserOf(const serve::GrpcCall& call) const;
  // A call that stays open is checked again with each of its requests.
  std::optional<Refusal> RefusalIfRevoked(const serve::GrpcCall& call) const;

  grpc::Status CreateWriteStream(serve::GrpcCall* call, const api::CreateWriteStreamRequest* request, api::WriteStream* reply);
  grpc::Status GetWriteStream(serve::GrpcCall* call, const api::GetWriteStreamRequest* request, api::WriteStream* reply);
  grpc::Status FinalizeWriteStream(serve::GrpcCall* call, const api::FinalizeWriteStreamRequest* request,
                                   api::FinalizeWriteStreamResponse* reply);
  grpc::Status BatchCommitWriteStreams(serve::GrpcCall* call, const api::BatchCommitWriteStreamsRequest* request,
                                       api::BatchCommitWriteStreamsResponse* reply);
  grpc::Status FlushRows(serve::GrpcCall* call, const api::FlushRowsRequest* request, api::FlushRowsResponse* reply);

 private:
  Answer AskTable(const serve::GrpcCall& call, const Result<TablePath>& table, Request request);
  Answer AskStream(const serve::GrpcCall& call, const std::string& name, const std::function<Request(StreamId)>& request);

  Tables& tables_;
  const std::optional<net::WireKey> secret_;
};

}  // namespace tusk::sql::ingest
