// Answers the calls of other tablet servers (tablets/server/peers.h). A failure travels in the reply, with its own code.
//
// Thread: Execute runs on a loop, and the others have one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/server/loop_router.h"
#include "tablets/server/snapshot_participant.h"

namespace tusk::tablets {

class PeerService {
 public:
  PeerService(const ServerContext& context, LoopRouter& router, SnapshotParticipant& snapshots)
      : context_(context), router_(router), snapshots_(snapshots) {}
  void AddTo(serve::GrpcMethods& methods);

 private:
  Task<Status> Execute(serve::GrpcCall* call, wire::TabletRequest* request);
  Status Refresh(serve::GrpcCall* call, const wire::RefreshRequest* request, wire::TabletReply* reply);
  Status StepSnapshot(serve::GrpcCall* call, const wire::SnapshotStep* step, wire::TabletReply* reply);

  const ServerContext& context_;
  LoopRouter& router_;
  SnapshotParticipant& snapshots_;
};

}  // namespace tusk::tablets
