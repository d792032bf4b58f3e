// One call of an hdfs:// client while it is served. A handler translates it to one or a few of the NameNode's own operations:
//
//   auto stat = call.Begin(kStat);
//   stat.setPath(call.Path(request.text()));
//   TUSK_CO_TRY(co_await call.Run());
//   use(call.Reply(kStat));             // valid until the next Begin
//
// Thread: the NameNode's loop. Owner: the coroutine that serves the call.
#pragma once

#include <capnp/message.h>
#include <google/protobuf/message_lite.h>

#include <forward_list>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

#include "common/base/try.h"
#include "common/runtime/worker_pool.h"
#include "dfs/hadoop_rpc/namenode/backend.h"
#include "dfs/hadoop_rpc/namenode/exceptions.h"
#include "dfs/hadoop_rpc/namenode/synced_lengths.h"
#include "dfs/hadoop_rpc/proto/namenode.pb.h"
#include "dfs/hadoop_rpc/proto/rpc.pb.h"
#include "dfs/hadoop_rpc/rpc_session.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs::hadoop {

// Keeps a NUL byte in the text, so that the operation refuses it and does not act on a shorter name.
inline capnp::Text::Reader TextOf(const std::string& text) { return {text.c_str(), text.size()}; }
inline std::string StringOf(capnp::Text::Reader text) { return {text.begin(), text.size()}; }

// What a call on a secured cluster knows of its connection.
struct LoggedIn {
  const login::Logins& logins;
  const login::Login& login;
  WorkerPool& blocking_work;
};

class Call {
 public:
  Call(Backend& namenode, SyncedLengths& lengths, const RpcCall& rpc, const std::string& user, const rpc::CallContext& context)
      : backend(namenode), synced_lengths(lengths), rpc_(rpc), user_(user), context_(context) {}

  // Later operations use the leases of the client with this name.
  void ActAs(const std::string& client_name);
  const std::optional<ClientKey>& client() const { return client_; }

  // Begins an operation that does no harm when the client repeats the call.
  template <class Method>
  typename Method::Request::Builder Begin(const Method& method) {
    Reset(method.id);
    auto request = request_->template initRoot<typename Method::Request>();
    reply_->template initRoot<typename Method::Reply>();
    FillCaller(request.initCaller());
    return request;
  }
  // Begins an operation that is executed once; a repeated call gets the first answer from the retry cache. A call with several
  // such operations gives each its own `step`, below kMaxSteps.
  template <class Method>
  typename Method::Request::Builder BeginOnce(const Method& method, unsigned step = 0) {
    auto request = Begin(method);
    AddSequence(request.getCaller(), step);
    return request;
  }
  static constexpr unsigned kMaxSteps = 4;

  Task<Status> Run(Backend::Audit audit = Backend::Audit::kYes);
  template <class Method>
  typename Method::Reply::Reader Reply(const Method&) {
    return reply_->template getRoot<typename Method::Reply>().asReader();
  }
  // Runs kStat for a step of the call that the audit log need not show.
  Task<Status> LookUp(const std::string& path);

  // Resolves HDFS's /.reserved/.inodes/ID and /.reserved/raw. If the inode is unknown, Run fails with kNotFound.
  capnp::Text::Reader Path(const std::string& given);

  // Returns `status`, and makes the client see it as this exception instead of the usual one.
  Status Throw(std::string_view java_class, Status status) {
    exception = java_class;
    return status;
  }

  // Returns null if the bytes are not such a message.
  template <class Request>
  const Request* ParseRequest() {
    parsed_ = std::make_unique<Request>();
    return ParseInto(*parsed_) ? static_cast<const Request*>(parsed_.get()) : nullptr;
  }

  Backend& backend;
  SyncedLengths& synced_lengths;
  std::unique_ptr<google::protobuf::MessageLite> response;
  std::string_view exception;
  const LoggedIn* logged_in = nullptr;

 private:
  void Reset(uint16_t method);
  void FillCaller(wire::CallerId::Builder caller) const;
  void AddSequence(wire::CallerId::Builder caller, unsigned step) const;
  bool ParseInto(google::protobuf::MessageLite& message) const;

  const RpcCall& rpc_;
  const std::string& user_;
  const rpc::CallContext& context_;
  std::unique_ptr<google::protobuf::MessageLite> parsed_;
  std::optional<ClientKey> client_;
  std::forward_list<std::string> resolved_paths_;
  Status unresolved_;
  uint16_t method_ = 0;
  std::optional<capnp::MallocMessageBuilder> request_, reply_;
};

// A task that only returns `status`, for handlers that are not coroutines.
Task<Status> Finished(Status status);

struct Handler {
  Task<Status> (*serve)(Call& call) = nullptr;
  CallKind kind = CallKind::kPlain;
  bool needs_active = true;
};
using Handlers = std::unordered_map<std::string_view, Handler>;  // By the name of the method.

template <class Request, class Response>
Task<Status> DecodeAndServe(Call& call, Task<Status> (*serve)(Call&, const Request&, Response&)) {
  const Request* const request = call.ParseRequest<Request>();
  if (request == nullptr) return Finished(InvalidArgument("the request is malformed, or lacks a required field"));
  call.response = std::make_unique<Response>();
  return serve(call, *request, static_cast<Response&>(*call.response));
}

// Makes a handler of a function `Task<Status> F(Call&, const Request&, Response&)`.
template <auto serve>
Handler Handle(CallKind kind = CallKind::kPlain) {
  return {[](Call& call) { return DecodeAndServe(call, serve); }, kind};
}

}  // namespace tusk::dfs::hadoop
