// Bigtable's table admin API. Calls that are not declared here are answered with UNIMPLEMENTED.
//
// Thread: one for each call.
#pragma once

#include "common/grpc/methods.h"
#include "tablets/protocol/bigtable_admin.pb.h"
#include "tablets/server/router.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets {

class AdminService {
 public:
  AdminService(Router& router, TableAdmin& tables) : router_(router), tables_(tables) {}
  void AddTo(serve::GrpcMethods& methods);

  Status CreateTable(serve::GrpcCall* call, const admin::CreateTableRequest* request, admin::Table* reply);
  Status GetTable(serve::GrpcCall* call, const admin::GetTableRequest* request, admin::Table* reply);
  Status ListTables(serve::GrpcCall* call, const admin::ListTablesRequest* request, admin::ListTablesResponse* reply);
  Status UpdateTable(serve::GrpcCall* call, const admin::UpdateTableRequest* request, admin::Operation* reply);
  Status UndeleteTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, admin::Operation* reply);
  Status PurgeTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, google::protobuf::Empty*);
  Status DeleteTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, google::protobuf::Empty* reply);
  Status ModifyColumnFamilies(serve::GrpcCall* call, const admin::ModifyColumnFamiliesRequest* request, admin::Table* reply);
  Status CompactRows(serve::GrpcCall* call, const admin::CompactRowsRequest* request, google::protobuf::Empty*);
  Status DropRowRange(serve::GrpcCall* call, const admin::DropRowRangeRequest* request, google::protobuf::Empty* reply);
  Status GenerateConsistencyToken(serve::GrpcCall* call, const admin::GenerateConsistencyTokenRequest* request,
                                  admin::GenerateConsistencyTokenResponse* reply);
  Status CheckConsistency(serve::GrpcCall* call, const admin::CheckConsistencyRequest* request,
                          admin::CheckConsistencyResponse* reply);
  Status GetIamPolicy(serve::GrpcCall* call, const iam::GetIamPolicyRequest* request, iam::Policy* reply);
  Status SetIamPolicy(serve::GrpcCall* call, const iam::SetIamPolicyRequest* request, iam::Policy* reply);
  Status TestIamPermissions(serve::GrpcCall* call, const iam::TestIamPermissionsRequest* request,
                            iam::TestIamPermissionsResponse* reply);

 private:
  Router& router_;
  TableAdmin& tables_;
};

}  // namespace tusk::tablets
