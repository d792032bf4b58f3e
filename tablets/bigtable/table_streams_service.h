// The calls with which Tusk's streams follow a table's changes and write to a table exactly once.
//
// Thread: one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/protocol/tablets.pb.h"
#include "tablets/server/router.h"

namespace tusk::tablets {

class TableStreamsService {
 public:
  explicit TableStreamsService(Router& router) : router_(router) {}
  void AddTo(serve::GrpcMethods& methods);

  Status ReadChanges(serve::GrpcCall* call, const wire::ReadChangesRequest* request, wire::ChangePage* reply);
  Status WriteOnce(serve::GrpcCall* call, const wire::WriteOnceRequest* request, wire::WriteOnceReply* reply);

 private:
  Router& router_;
};

}  // namespace tusk::tablets
