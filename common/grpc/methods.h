// The methods of a gRPC server, by their paths. A call of any other is answered with UNIMPLEMENTED.
//
// Thread: methods are added before the server starts.
#pragma once

#include <map>
#include <string>

#include "common/grpc/call.h"

namespace tusk::serve {

inline grpc::Status ToGrpc(grpc::Status status) { return status; }

class GrpcMethods {
 public:
  using Handler = std::function<Task<grpc::Status>(GrpcCall*)>;

  void Add(std::string path, Handler handler) { handlers_[std::move(path)] = std::move(handler); }

  // Adds a method with one request that runs on the loop, and sends its replies itself.
  template <class Service, class Request>
  void Add(std::string path, Service* service, Task<Status> (Service::*method)(GrpcCall*, Request*)) {
    const OnLoop run = [=](GrpcCall* call, Message* request) { return (service->*method)(call, static_cast<Request*>(request)); };
    Add(std::move(path), [run](GrpcCall* call) { return RunOnLoop(call, &Request::default_instance(), &run); });
  }

  // Adds a method with one request and one reply that blocks, and therefore gets a thread.
  template <class Service, class Outcome, class Request, class Reply>
  void Add(std::string path, Service* service, Outcome (Service::*method)(GrpcCall*, const Request*, Reply*)) {
    const OnThread run = [=](GrpcCall* call, const Message* request, Message* reply) {
      return ToGrpc((service->*method)(call, static_cast<const Request*>(request), static_cast<Reply*>(reply)));
    };
    Add(std::move(path),
        [run](GrpcCall* call) { return RunOnThread(call, &Request::default_instance(), &Reply::default_instance(), &run); });
  }

  bool Has(std::string_view path) const { return handlers_.contains(path); }
  Task<grpc::Status> Run(GrpcCall* call) const;

 private:
  using Message = google::protobuf::MessageLite;
  using OnLoop = std::function<Task<Status>(GrpcCall*, Message*)>;
  using OnThread = std::function<grpc::Status(GrpcCall*, const Message*, Message*)>;

  static Task<grpc::Status> RunOnLoop(GrpcCall* call, const Message* request_type, const OnLoop* run);
  static Task<grpc::Status> RunOnThread(GrpcCall* call, const Message* request_type, const Message* reply_type,
                                        const OnThread* run);

  std::map<std::string, Handler, std::less<>> handlers_;
};

}  // namespace tusk::serve
