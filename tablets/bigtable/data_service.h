// Bigtable's data API. Calls that are not declared here are answered with UNIMPLEMENTED.
//
// Thread: any loop.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/model/permissions.h"
#include "tablets/server/loop_router.h"

namespace tusk::tablets {

class DataService {
 public:
  explicit DataService(LoopRouter& router) : router_(router) {}
  void AddTo(serve::GrpcMethods& methods);

 private:
  Task<Status> ReadRows(serve::GrpcCall* call, bt::ReadRowsRequest* request);
  Task<Status> SampleRowKeys(serve::GrpcCall* call, bt::SampleRowKeysRequest* request);
  Task<Status> MutateRow(serve::GrpcCall* call, bt::MutateRowRequest* request);
  Task<Status> MutateRows(serve::GrpcCall* call, bt::MutateRowsRequest* request);
  Task<Status> CheckAndMutateRow(serve::GrpcCall* call, bt::CheckAndMutateRowRequest* request);
  Task<Status> ReadModifyWriteRow(serve::GrpcCall* call, bt::ReadModifyWriteRowRequest* request);
  Task<Status> PingAndWarm(serve::GrpcCall* call, bt::PingAndWarmRequest* request);
  Task<Status> GenerateInitialChangeStreamPartitions(serve::GrpcCall* call,
                                                     bt::GenerateInitialChangeStreamPartitionsRequest* request);
  Task<Status> ReadChangeStream(serve::GrpcCall* call, bt::ReadChangeStreamRequest* request);

  Task<Result<std::shared_ptr<const Table>>> TableOf(serve::GrpcCall* call, std::string_view full_name, Permission permission);
  Task<Result<wire::ChangeResult>> ChangeRow(serve::GrpcCall* call, std::string_view table_name, wire::RowChange* change);
  Task<Result<std::vector<TabletSize>>> Measure(serve::GrpcCall* call, const Table* table);

  LoopRouter& router_;
};

}  // namespace tusk::tablets
