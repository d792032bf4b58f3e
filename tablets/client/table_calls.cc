// The client's calls of Bigtable's table admin API.
#include "common/base/try.h"
#include "tablets/client/client.h"
#include "tablets/protocol/bigtable_admin.grpc.pb.h"

namespace tusk::tablets {
namespace {

using AdminStub = admin::BigtableTableAdmin::Stub;

template <class Request, class Reply>
Result<Reply> CallAdmin(const Client& client, Retry retry,
                        grpc::Status (AdminStub::*method)(grpc::ClientContext*, const Request&, Reply*), const Request& request) {
  Reply reply;
  TUSK_TRY(client.Call(retry, [&](const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext* call) {
    return (*admin::BigtableTableAdmin::NewStub(channel).*method)(call, request, &reply);
  }));
  return reply;
}

std::string InstanceName() {
  const std::string tables = FullTableName("");
  return tables.substr(0, tables.rfind("/tables/"));
}

}  // namespace

Status Client::CreateTable(const std::string& table, const std::vector<std::string>& families,
                           const std::vector<std::string>& splits) const {
  admin::Table schema;
  for (const std::string& family : families) (*schema.mutable_column_families())[family] = {};
  return CreateTable(table, schema, splits);
}

Status Client::CreateTable(const std::string& table, const admin::Table& schema, const std::vector<std::string>& splits) const {
  admin::CreateTableRequest request;
  request.set_parent(InstanceName());
  request.set_table_id(table);
  *request.mutable_table() = schema;
  for (const std::string& row : splits) request.add_initial_splits()->set_key(row);
  return CallAdmin(*this, Retry::kNever, &AdminStub::CreateTable, request).status();
}

Result<admin::Table> Client::GetTable(const std::string& table) const {
  admin::GetTableRequest request;
  request.set_name(FullTableName(table));
  return CallAdmin(*this, Retry::kIdempotent, &AdminStub::GetTable, request);
}

Result<std::vector<std::string>> Client::ListTables() const {
  admin::ListTablesRequest request;
  request.set_parent(InstanceName());
  TUSK_ASSIGN(const admin::ListTablesResponse reply, CallAdmin(*this, Retry::kIdempotent, &AdminStub::ListTables, request));
  std::vector<std::string> names;
  for (const admin::Table& table : reply.tables()) names.push_back(table.name().substr(table.name().rfind('/') + 1));
  return names;
}

Status Client::ModifyFamilies(const std::string& table,
                              const std::vector<admin::ModifyColumnFamiliesRequest::Modification>& modifications) const {
  admin::ModifyColumnFamiliesRequest request;
  request.set_name(FullTableName(table));
  request.mutable_modifications()->Add(modifications.begin(), modifications.end());
  return CallAdmin(*this, Retry::kNever, &AdminStub::ModifyColumnFamilies, request).status();
}

Status Client::DropPrefix(const std::string& table, const std::string& prefix) const {
  admin::DropRowRangeRequest request;
  request.set_name(FullTableName(table));
  request.set_row_key_prefix(prefix);
  return CallAdmin(*this, Retry::kIdempotent, &AdminStub::DropRowRange, request).status();
}

Status Client::Truncate(const std::string& table) const {
  admin::DropRowRangeRequest request;
  request.set_name(FullTableName(table));
  request.set_delete_all_data_from_table(true);
  return CallAdmin(*this, Retry::kIdempotent, &AdminStub::DropRowRange, request).status();
}

Status Client::Compact(const std::string& table, const KeyRange& rows, bool is_major) const {
  admin::CompactRowsRequest request;
  request.set_name(FullTableName(table));
  request.set_start(rows.start);
  request.set_end(rows.end);
  request.set_is_major(is_major);
  return Call(Retry::kIdempotent, [&](const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext* call) {
    google::protobuf::Empty reply;
    call->set_deadline(std::chrono::system_clock::now() + std::chrono::hours(1));
    return admin::BigtableTableAdmin::NewStub(channel)->CompactRows(call, request, &reply);
  });
}

Status Client::DeleteTable(const std::string& table) const {
  admin::DeleteTableRequest request;
  request.set_name(FullTableName(table));
  return CallAdmin(*this, Retry::kNever, &AdminStub::DeleteTable, request).status();
}

Status Client::UndeleteTable(const std::string& table) const {
  admin::DeleteTableRequest request;
  request.set_name(FullTableName(table));
  return CallAdmin(*this, Retry::kNever, &AdminStub::UndeleteTable, request).status();
}

Status Client::PurgeTable(const std::string& table) const {
  admin::DeleteTableRequest request;
  request.set_name(FullTableName(table));
  return CallAdmin(*this, Retry::kNever, &AdminStub::PurgeTable, request).status();
}

Result<google::iam::v1::Policy> Client::GetIamPolicy(const std::string& table) const {
  google::iam::v1::GetIamPolicyRequest request;
  request.set_resource(FullTableName(table));
  return CallAdmin(*this, Retry::kIdempotent, &AdminStub::GetIamPolicy, request);
}

Status Client::SetIamPolicy(const std::string& table, const google::iam::v1::Policy& policy) const {
  google::iam::v1::SetIamPolicyRequest request;
  request.set_resource(FullTableName(table));
  *request.mutable_policy() = policy;
  return CallAdmin(*this, Retry::kNever, &AdminStub::SetIamPolicy, request).status();
}

}  // namespace tusk::tablets
