#include "ingest/write_api/service.h"

#include "common/base/random.h"
#include "common/grpc/grpc_security.h"
#include "common/net/token_state.h"

namespace tusk::sql::ingest {
namespace {

constexpr const char* kLocation = "tusk";  // Java's library shares connections by it, and wants one
constexpr int kMaxCommitted = 100'000;

void DescribeStream(const std::string& name, const Answer& answer, bool with_schema, api::WriteStream* out) {
  const rowlog::Stream& stream = answer.stream;
  out->set_name(name);
  out->set_type(static_cast<api::WriteStream::Type>(stream.type));
  *out->mutable_create_time() =
      TimestampOf(stream.id == rowlog::kDefaultStream ? answer.schema->metadata.created_ms : stream.created_ms);
  if (stream.type == StreamType::kCommitted) *out->mutable_commit_time() = out->create_time();
  if (stream.committed_ms != 0) *out->mutable_commit_time() = TimestampOf(stream.committed_ms);
  if (with_schema) *out->mutable_table_schema() = ToMessage(*answer.schema);
  out->set_write_mode(api::WriteStream::INSERT);
  out->set_location(kLocation);
  out->set_row_count(stream.end);
  out->set_finalized(stream.finalized);
}

}  // namespace

grpc::Status ToGrpc(const Refusal& refusal, const std::string& entity) {
  const google::rpc::Status status = ToMessage(refusal, entity);
  return {static_cast<grpc::StatusCode>(status.code()), status.message(), status.SerializeAsString()};
}

void Service::AddTo(serve::GrpcMethods& methods) {
  methods.Add(kMethodPrefix + "CreateWriteStream", this, &Service::CreateWriteStream);
  methods.Add(kMethodPrefix + "GetWriteStream", this, &Service::GetWriteStream);
  methods.Add(kMethodPrefix + "FinalizeWriteStream", this, &Service::FinalizeWriteStream);
  methods.Add(kMethodPrefix + "BatchCommitWriteStreams", this, &Service::BatchCommitWriteStreams);
  methods.Add(kMethodPrefix + "FlushRows", this, &Service::FlushRows);
}

std::variant<std::string, Refusal> Service::UserOf(const serve::GrpcCall& call) const {
  if (!secret_) {
    const Result<std::string> user = security::StatedUserOf(call.Header(security::kUserHeader));
    if (!user.ok()) return RefusalOf(user.status());
    return *user;
  }
  const auto token = security::ParseBearerToken(call.Header(security::kAuthorizationHeader));
  if (token.ok() && !token->identity.daemon() && net::Holds(*token, *secret_, net::SecondsNow())) {
    if (auto refusal = RefusalIfRevoked(call)) return *std::move(refusal);
    return token->identity.user;
  }
  return Refusal{Refusal::Kind::kUnauthenticated,
                 "The call has no token that holds; send `authorization: Bearer TOKEN` with one from `tusk security token`."};
}

std::optional<Refusal> Service::RefusalIfRevoked(const serve::GrpcCall& call) const {
  if (!secret_) return std::nullopt;
  const auto token = security::ParseBearerToken(call.Header(security::kAuthorizationHeader));
  const Status valid = token.ok() ? net::CheckNotRevoked(token->identity) : token.status();
  if (valid.ok()) return std::nullopt;
  if (valid.code() == Code::kUnavailable) return RefusalOf(valid);
  return Refusal{Refusal::Kind::kUnauthenticated, "The call was refused, because " + valid.message() + "."};
}

Answer Service::AskTable(const serve::GrpcCall& call, const Result<TablePath>& table, Request request) {
  const auto user = UserOf(call);
  if (const auto* refusal = std::get_if<Refusal>(&user)) return {*refusal};
  if (!table.ok()) return {RefusalOf(table.status())};
  const auto open = tables_.Find(std::get<0>(user), *table);
  return open.ok() ? (*open)->Ask(std::move(request)) : Answer{RefusalOf(open.status())};
}

Answer Service::AskStream(const serve::GrpcCall& call, const std::string& name, const std::function<Request(StreamId)>& request) {
  const auto stream = ParseStreamPath(name);
  if (!stream.ok()) return AskTable(call, stream.status(), Get{});
  if (stream->id) return AskTable(call, stream->table, request(*stream->id));
  return {AskTable(call, stream->table, Get{}).refusal.value_or(NoSuchStream(name.substr(name.rfind('/') + 1)))};
}

grpc::Status Service::CreateWriteStream(serve::GrpcCall* call, const api::CreateWriteStreamRequest* request,
                                        api::WriteStream* reply) {
  const auto type = request->write_stream().type();
  if (type < api::WriteStream::COMMITTED || type > api::WriteStream::BUFFERED)
    return ToGrpc({.message = "A new stream needs write_stream.type: COMMITTED, PENDING or BUFFERED."}, request->parent());
  const auto table = ParseTablePath(request->parent());
  const Answer answer = AskTable(*call, table, Create{StreamId(SecureRandom64() | 1), static_cast<StreamType>(type)});
  if (answer.refusal) return ToGrpc(*answer.refusal, request->parent());
  DescribeStream(StreamPathOf(*table, answer.stream.id), answer, true, reply);
  return grpc::Status::OK;
}

grpc::Status Service::GetWriteStream(serve::GrpcCall* call, const api::GetWriteStreamRequest* request, api::WriteStream* reply) {
  const Answer answer = AskStream(*call, request->name(), [](StreamId id) { return Get{id}; });
  if (answer.refusal) return ToGrpc(*answer.refusal, request->name());
  DescribeStream(request->name(), answer, request->view() == api::GetWriteStreamRequest::FULL, reply);
  return grpc::Status::OK;
}

grpc::Status Service::FinalizeWriteStream(serve::GrpcCall* call, const api::FinalizeWriteStreamRequest* request,
                                          api::FinalizeWriteStreamResponse* reply) {
  const Answer answer = AskStream(*call, request->name(), [](StreamId id) { return Finalize{id}; });
  reply->set_row_count(answer.number);
  return answer.refusal ? ToGrpc(*answer.refusal, request->name()) : grpc::Status::OK;
}

grpc::Status Service::FlushRows(serve::GrpcCall* call, const api::FlushRowsRequest* request, api::FlushRowsResponse* reply) {
  if (!request->has_offset()) return ToGrpc({.message = "A flush needs the offset of its last row."}, request->write_stream());
  const Answer answer = AskStream(*call, request->write_stream(), [&](StreamId id) {
    return Flush{id, request->offset().value()};
  });
  reply->set_offset(request->offset().value());
  return answer.refusal ? ToGrpc(*answer.refusal, request->write_stream()) : grpc::Status::OK;
}

grpc::Status Service::BatchCommitWriteStreams(serve::GrpcCall* call, const api::BatchCommitWriteStreamsRequest* request,
                                              api::BatchCommitWriteStreamsResponse* reply) {
  if (request->write_streams().empty() || request->write_streams_size() > kMaxCommitted)
    return ToGrpc({.message = "A commit takes 1 to " + std::to_string(kMaxCommitted) + " write_streams."}, request->parent());
  const auto table = ParseTablePath(request->parent());
  Commit commit;
  std::map<StreamId, std::string_view> names;
  for (const std::string& name : request->write_streams()) {
    const auto stream = ParseStreamPath(name);
    if (stream.ok() && stream->id && table.ok() && stream->table == *table) {
      names[commit.streams.emplace_back(*stream->id)] = name;
    } else {
      *reply->add_stream_errors() = StorageErrorOf(NoSuchStream("of this name"), name);
    }
  }
  const Answer answer = AskTable(*call, table, reply->stream_errors().empty() ? Request(std::move(commit)) : Get{});
  if (answer.refusal) return ToGrpc(*answer.refusal, request->parent());
  for (const auto& [id, refusal] : answer.stream_errors)
    *reply->add_stream_errors() = StorageErrorOf(refusal, std::string(names[id]));
  if (reply->stream_errors().empty()) *reply->mutable_commit_time() = TimestampOf(answer.number);
  return grpc::Status::OK;
}

}  // namespace tusk::sql::ingest
