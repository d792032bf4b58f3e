// Bigtable's table admin API. Calls that are not declared here are answered with UNIMPLEMENTED.
//
// Thread: gRPC's, one for each call.
#pragma once

#include "tablets/protocol/bigtable_admin.grpc.pb.h"
#include "tablets/server/router.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets {

class AdminService final : public admin::BigtableTableAdmin::Service {
 public:
  AdminService(Router& router, TableAdmin& tables) : router_(router), tables_(tables) {}

  grpc::Status CreateTable(grpc::ServerContext* call, const admin::CreateTableRequest* request, admin::Table* reply) override;
  grpc::Status GetTable(grpc::ServerContext* call, const admin::GetTableRequest* request, admin::Table* reply) override;
  grpc::Status ListTables(grpc::ServerContext* call, const admin::ListTablesRequest* request,
                          admin::ListTablesResponse* reply) override;
  grpc::Status UpdateTable(grpc::ServerContext* call, const admin::UpdateTableRequest* request, admin::Operation* reply) override;
  grpc::Status UndeleteTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request,
                             admin::Operation* reply) override;
  grpc::Status PurgeTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request, google::protobuf::Empty*) override;
  grpc::Status DeleteTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request,
                           google::protobuf::Empty* reply) override;
  grpc::Status ModifyColumnFamilies(grpc::ServerContext* call, const admin::ModifyColumnFamiliesRequest* request,
                                    admin::Table* reply) override;
  grpc::Status CompactRows(grpc::ServerContext* call, const admin::CompactRowsRequest* request,
                           google::protobuf::Empty*) override;
  grpc::Status DropRowRange(grpc::ServerContext* call, const admin::DropRowRangeRequest* request,
                            google::protobuf::Empty* reply) override;
  grpc::Status GenerateConsistencyToken(grpc::ServerContext* call, const admin::GenerateConsistencyTokenRequest* request,
                                        admin::GenerateConsistencyTokenResponse* reply) override;
  grpc::Status CheckConsistency(grpc::ServerContext* call, const admin::CheckConsistencyRequest* request,
                                admin::CheckConsistencyResponse* reply) override;
  grpc::Status GetIamPolicy(grpc::ServerContext* call, const iam::GetIamPolicyRequest* request, iam::Policy* reply) override;
  grpc::Status SetIamPolicy(grpc::ServerContext* call, const iam::SetIamPolicyRequest* request, iam::Policy* reply) override;
  grpc::Status TestIamPermissions(grpc::ServerContext* call, const iam::TestIamPermissionsRequest* request,
                                  iam::TestIamPermissionsResponse* reply) override;

 private:
  Router& router_;
  TableAdmin& tables_;
};

}  // namespace tusk::tablets
