// IngestClient::Connect: the service by gRPC.
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>

#include <algorithm>
#include <mutex>
#include <set>
#include <thread>

#include "common/base/local_failure.h"
#include "common/base/try.h"
#include "common/storage/disk.h"
#include "ingest/client/grpc_messages.h"
#include "ingest/protocol/storage_write.grpc.pb.h"

namespace tusk::sql::client {
namespace {

using Stub = api::BigQueryWrite::Stub;

constexpr int kMaxAnswerBytes = 64 << 20;

// The way to the server, for all calls.
class Channel {
 public:
  Channel(IngestOptions options, std::string authorities) : options_(std::move(options)), authorities_(std::move(authorities)) {}

  std::shared_ptr<Stub> stub() {
    const std::lock_guard lock(mutex_);
    if (stub_) return stub_;
    // Not before: with them gRPC starts threads, and a program may want to block signals first.
    grpc::SslCredentialsOptions trust;
    trust.pem_root_certs = authorities_;
    const auto credentials = options_.tls ? grpc::SslCredentials(trust) : grpc::InsecureChannelCredentials();
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);
    arguments.SetMaxReceiveMessageSize(kMaxAnswerBytes);
    return stub_ = api::BigQueryWrite::NewStub(grpc::CreateCustomChannel(Address(), credentials, arguments));
  }

  Status Introduce(grpc::ClientContext* call) const {
    if (options_.token) {
      TUSK_ASSIGN(const std::string token, options_.token());
      return AddHeader("authorization", "Bearer " + token, call);
    }
    return options_.user.empty() ? OkStatus() : AddHeader("x-tusk-user", options_.user, call);
  }

  Outcome Ended(const std::shared_ptr<Stub>& used, const grpc::Status& status) {
    google::rpc::Status error;
    const bool is_servers = !status.error_details().empty() && error.ParseFromString(status.error_details());
    if (is_servers) return OutcomeOf(error);
    error.set_code(status.error_code());
    const std::lock_guard lock(mutex_);
    error.set_message("no answer from tusk ingest at " + Address() + " (" + status.error_message() +
                      "); see whether it runs there, or set ingest.address");
    // A channel that has failed keeps its own pauses of up to minutes, or a connection that is dead without knowing it.
    if (used == stub_) {
      stub_ = nullptr;
      server_ = (server_ + 1) % (options_.fallbacks.size() + 1);
    }
    return OutcomeOf(error);
  }

  // A server that hangs must leave time for the others.
  std::chrono::system_clock::time_point Deadline() const {
    const std::chrono::milliseconds share = options_.timeout / (std::ssize(options_.fallbacks) + 1);
    return std::chrono::system_clock::now() +
           (options_.fallbacks.empty() ? options_.answer_timeout : std::min(options_.answer_timeout, share));
  }

 private:
  std::string Address() const { return (server_ == 0 ? options_.address : options_.fallbacks[server_ - 1]).ToString(); }

  // gRPC ends the process at any other byte.
  static Status AddHeader(const std::string& name, const std::string& value, grpc::ClientContext* call) {
    if (std::ranges::any_of(value, [](char c) { return c < ' ' || c > '~'; }))
      return InvalidArgument(
          "cannot send the name or token of this user to tusk ingest, as gRPC takes ASCII alone; use another name");
    call->AddMetadata(name, value);
    return OkStatus();
  }

  const IngestOptions options_;
  const std::string authorities_;  // PEM
  std::mutex mutex_;
  std::shared_ptr<Stub> stub_;
  size_t server_ = 0;
};

// One operation at a time. Not gRPC's blocking calls, which have a deadline only for the whole call.
class GrpcAppendCall final : public AppendCall {
 public:
  GrpcAppendCall(Channel& channel, const std::string& name, std::vector<RowField> fields)
      : channel_(channel), stub_(channel.stub()), fields_(std::move(fields)), introduced_(channel.Introduce(&context_)) {
    request_.set_write_stream(name);
    if (!introduced_.ok()) return;
    stream_ = stub_->AsyncAppendRows(&context_, &queue_, this);
    writes_ = Await();
  }

  ~GrpcAppendCall() override {
    if (stream_) {
      context_.TryCancel();
      Finish();
    }
    queue_.Shutdown();
    void* tag = nullptr;
    for (bool ok = false; queue_.Next(&tag, &ok);) continue;
  }

  void Send(const RowBatch& batch, int64_t offset) override {
    if (!writes_) return;
    FillRequest(batch, fields_, !request_.has_offset(), &request_);
    request_.mutable_offset()->set_value(offset);
    stream_->Write(request_, this);
    writes_ = Await();
  }

  Outcome Receive() override {
    if (!introduced_.ok()) return {.status = introduced_, .ends_call = true};
    api::AppendRowsResponse response;
    stream_->Read(&response, this);
    if (Await()) return OutcomeOf(response);
    const grpc::Status status = Finish();
    Outcome outcome = channel_.Ended(stub_, is_late_ ? grpc::Status(grpc::DEADLINE_EXCEEDED, "the time has run out") : status);
    outcome.ends_call = true;
    return outcome;
  }

 private:
  bool Await() {
    void* tag = nullptr;
    bool ok = false;
    if (queue_.AsyncNext(&tag, &ok, channel_.Deadline()) == grpc::CompletionQueue::GOT_EVENT) return ok;
    is_late_ = true;
    context_.TryCancel();
    queue_.Next(&tag, &ok);
    return false;
  }

  grpc::Status Finish() {
    grpc::Status status;
    stream_->Finish(&status, this);
    Await();
    stream_.reset();
    return status;
  }

  Channel& channel_;
  const std::shared_ptr<Stub> stub_;
  const std::vector<RowField> fields_;
  grpc::CompletionQueue queue_;
  grpc::ClientContext context_;
  const Status introduced_;
  std::unique_ptr<grpc::ClientAsyncReaderWriter<api::AppendRowsRequest, api::AppendRowsResponse>> stream_;
  api::AppendRowsRequest request_;
  bool writes_ = false, is_late_ = false;
};

class GrpcService final : public IngestService {
 public:
  GrpcService(const IngestOptions& options, std::string authorities) : channel_(options, std::move(authorities)) {}

  Outcome Create(const std::string& table_path, WriteStream::Type type, WriteStream* stream) override {
    api::CreateWriteStreamRequest request;
    request.set_parent(table_path);
    request.mutable_write_stream()->set_type(type == WriteStream::Type::kPending ? api::WriteStream::PENDING
                                                                                 : api::WriteStream::COMMITTED);
    return Call(&Stub::CreateWriteStream, request, [&](const auto& reply) { return *stream = FromMessage(reply), Outcome(); });
  }

  Outcome Get(const std::string& name, WriteStream* stream) override {
    api::GetWriteStreamRequest request;
    request.set_name(name);
    request.set_view(api::GetWriteStreamRequest::FULL);
    return Call(&Stub::GetWriteStream, request, [&](const auto& reply) { return *stream = FromMessage(reply), Outcome(); });
  }

  Outcome Finalize(const std::string& name, int64_t* rows) override {
    api::FinalizeWriteStreamRequest request;
    request.set_name(name);
    return Call(&Stub::FinalizeWriteStream, request, [&](const auto& reply) { return *rows = reply.row_count(), Outcome(); });
  }

  Outcome Commit(const std::string& table_path, const std::vector<std::string>& names) override {
    api::BatchCommitWriteStreamsRequest request;
    request.set_parent(table_path);
    const std::set<std::string> distinct(names.begin(), names.end());
    for (const std::string& name : distinct) request.add_write_streams(name);
    return Call(&Stub::BatchCommitWriteStreams, request, [&](const auto& reply) { return OutcomeOf(reply, distinct.size()); });
  }

  std::unique_ptr<AppendCall> Append(const std::string& name, const std::vector<RowField>& fields) override {
    return std::make_unique<GrpcAppendCall>(channel_, name, fields);
  }

  TimePoint Now() const override { return Clock::System().Now(); }
  void Pause(std::chrono::milliseconds time) override { std::this_thread::sleep_for(time); }

 private:
  template <class Request, class Reply, class Take>
  Outcome Call(grpc::Status (Stub::*method)(grpc::ClientContext*, const Request&, Reply*), const Request& request,
               const Take& take) {
    const std::shared_ptr<Stub> stub = channel_.stub();
    grpc::ClientContext context;
    context.set_deadline(channel_.Deadline());
    if (Status introduced = channel_.Introduce(&context); !introduced.ok()) return {std::move(introduced)};
    Reply reply;
    const grpc::Status status = (*stub.*method)(&context, request, &reply);
    return status.ok() ? take(reply) : channel_.Ended(stub, status);
  }

  Channel channel_;
};

}  // namespace
}  // namespace tusk::sql::client

namespace tusk::sql {

Result<IngestClient> IngestClient::Connect(const IngestOptions& options) {
  if (options.token && !options.tls) return InvalidArgument("tokens travel in TLS only; set IngestOptions::tls");
  std::string authorities;
  for (const std::string& file : options.authorities) {
    const Result<std::string> text = storage::ReadFile(storage::Disk::Posix(), file);
    TUSK_TRY(AsLocalFailure(text.status()));
    authorities += *text + "\n";
  }
  return IngestClient(std::make_shared<client::GrpcService>(options, std::move(authorities)), options.timeout);
}

}  // namespace tusk::sql
