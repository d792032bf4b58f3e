// A tablet server's side of bulk_load.proto.
//
// Thread: one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/load/bulk_load.pb.h"
#include "tablets/server/router.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets {

class LoadService {
 public:
  LoadService(Router& router, TableAdmin& tables) : router_(router), tables_(tables) {}
  void AddTo(serve::GrpcMethods& methods);

  Status BeginLoad(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*);
  Status LoadRows(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*);
  Status EndLoad(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*);

 private:
  Router& router_;
  TableAdmin& tables_;
};

}  // namespace tusk::tablets
