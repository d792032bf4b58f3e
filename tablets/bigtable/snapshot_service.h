// The calls with which clients take and read snapshots. They are Tusk's own, and follow the conventions of Bigtable's.
//
// Take and Read need the permission to read the tables. Any user may renew or release a snapshot, whose id cannot be guessed.
//
// Thread: one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/protocol/snapshots.pb.h"
#include "tablets/server/server_snapshots.h"

namespace tusk::tablets {

class SnapshotService {
 public:
  SnapshotService(Router& router, ServerSnapshots& snapshots) : router_(router), snapshots_(snapshots) {}
  void AddTo(serve::GrpcMethods& methods);

  Status Take(serve::GrpcCall* call, const wire::TakeSnapshotRequest* request, wire::TakeSnapshotReply* reply);
  Status Read(serve::GrpcCall* call, const wire::ReadSnapshotRequest* request, wire::ReadSnapshotReply* reply);
  Status Renew(serve::GrpcCall* call, const wire::SnapshotName* request, wire::SnapshotName* reply);
  Status Release(serve::GrpcCall* call, const wire::SnapshotName* request, wire::SnapshotName* reply);

 private:
  Result<std::shared_ptr<const Table>> ReadableTable(const serve::GrpcCall& call, const std::string& full_name);

  Router& router_;
  ServerSnapshots& snapshots_;
};

}  // namespace tusk::tablets
