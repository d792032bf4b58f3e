#include "common/grpc/methods.h"

namespace tusk::serve {
namespace {

Task<grpc::Status> RefuseUnknownMethod(GrpcCall* call) {
  co_return grpc::Status(grpc::UNIMPLEMENTED, "the call " + std::string(call->method()) + " is not supported");
}

}  // namespace

Task<grpc::Status> GrpcMethods::Run(GrpcCall* call) const {
  const auto known = handlers_.find(call->method());
  return known == handlers_.end() ? RefuseUnknownMethod(call) : known->second(call);
}

Task<grpc::Status> GrpcMethods::RunOnLoop(GrpcCall* call, const Message* request_type, const OnLoop* run) {
  const std::unique_ptr<Message> request(request_type->New());
  Status done = co_await call->ReadRequest(request.get());
  if (done.ok()) done = co_await (*run)(call, request.get());
  co_return ToGrpc(done);
}

Task<grpc::Status> GrpcMethods::RunOnThread(GrpcCall* call, const Message* request_type, const Message* reply_type,
                                            const OnThread* run) {
  const std::unique_ptr<Message> request(request_type->New()), reply(reply_type->New());
  grpc::Status outcome;
  const auto job = [&] {
    outcome = (*run)(call, request.get(), reply.get());
    return OkStatus();
  };
  Status ran = co_await call->ReadRequest(request.get());
  if (ran.ok()) ran = co_await call->link().resources.RunBlocking(call->user(), job);
  if (!ran.ok()) co_return ToGrpc(ran);
  if (outcome.ok()) call->Send(*reply);
  co_return outcome;
}

}  // namespace tusk::serve
