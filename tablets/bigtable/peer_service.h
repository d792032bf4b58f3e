// Answers the calls of other tablet servers (tablets/server/peers.h). A failure travels in the reply, with its own code.
//
// Thread: Execute runs on a loop, and the others have one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/server/loop_router.h"
#include "tablets/server/tablet_server.h"

namespace tusk::tablets {

class PeerService {
 public:
  PeerService(TabletServer& server, LoopRouter& router) : server_(server), router_(router) {}
  void AddTo(serve::GrpcMethods& methods);

 private:
  Task<Status> Execute(serve::GrpcCall* call, wire::TabletRequest* request);
  Status Refresh(serve::GrpcCall* call, const wire::RefreshRequest* request, wire::TabletReply* reply);
  Status StepSnapshot(serve::GrpcCall* call, const wire::SnapshotStep* step, wire::TabletReply* reply);
  Status GetUsage(serve::GrpcCall* call, const wire::RefreshRequest* request, wire::TabletReply* reply);

  TabletServer& server_;
  LoopRouter& router_;
};

}  // namespace tusk::tablets
