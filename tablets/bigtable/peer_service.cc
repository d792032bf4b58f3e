#include "tablets/bigtable/peer_service.h"

namespace tusk::tablets {

void PeerService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/tusk.tablets.wire.TabletServer/";
  methods.Add(service + "Execute", this, &PeerService::Execute);
  methods.Add(service + "Refresh", this, &PeerService::Refresh);
  methods.Add(service + "StepSnapshot", this, &PeerService::StepSnapshot);
  methods.Add(service + "GetUsage", this, &PeerService::GetUsage);
}

Task<Status> PeerService::Execute(serve::GrpcCall* call, wire::TabletRequest* request) {
  LocalRequest local;
  local.request.Swap(request);
  const Status done = co_await router_.ExecuteHere(&local);
  if (!done.ok()) {
    local.reply.Clear();
    SetFailure(done, local.reply.mutable_failure());
  }
  call->Send(local.reply);
  co_return OkStatus();
}

Status PeerService::Refresh(serve::GrpcCall*, const wire::RefreshRequest*, wire::TabletReply* reply) {
  SetFailure(server_.context().follower.Refresh().status(), reply->mutable_failure());
  return OkStatus();
}

Status PeerService::StepSnapshot(serve::GrpcCall*, const wire::SnapshotStep* step, wire::TabletReply* reply) {
  SetFailure(server_.snapshots().participant.Execute(*step), reply->mutable_failure());
  return OkStatus();
}

Status PeerService::GetUsage(serve::GrpcCall*, const wire::RefreshRequest*, wire::TabletReply* reply) {
  return server_.GetUsage(server_.context().id(), reply);
}

}  // namespace tusk::tablets
