#include "tablets/bigtable/admin_service.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/bigtable/call_gate.h"
#include "tablets/bigtable/calls.h"
#include "tablets/model/change_stream.h"
#include "tablets/server/change_reader.h"

namespace tusk::tablets {
namespace {

// The views of replication and encryption list clusters, of which there are none.
void Describe(const std::string& full_name, const wire::TableRecord& record, admin::Table::View view, admin::Table* table) {
  table->set_name(full_name);
  if (view != admin::Table::SCHEMA_VIEW && view != admin::Table::FULL) return;
  DescribeTableOptions(record, table);
  table->set_granularity(record.has_microseconds() ? admin::Table::MICROS : admin::Table::MILLIS);
  for (const auto& [name, family] : record.families()) (*table->mutable_column_families())[name] = family.definition();
}

void FinishOperation(const std::string& name, const wire::TableRecord& record, admin::Operation* reply) {
  admin::Table updated;
  Describe(name, record, admin::Table::SCHEMA_VIEW, &updated);
  reply->set_name("operations/" + name + "/operations/" + NewId());
  reply->set_done(true);
  reply->mutable_response()->PackFrom(updated);
}

}  // namespace

grpc::Status AdminService::CreateTable(grpc::ServerContext* call, const admin::CreateTableRequest* request, admin::Table* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_TRY(CheckInstanceName(request->parent()));
    std::vector<std::string> splits;
    for (const admin::CreateTableRequest::Split& split : request->initial_splits()) splits.push_back(split.key());
    TUSK_ASSIGN(const wire::TableRecord record,
                tables_.Create(request->table_id(), request->table(), std::move(splits), caller.user));
    Describe(request->parent() + "/tables/" + record.name(), record, admin::Table::SCHEMA_VIEW, reply);
    return OkStatus();
  }());
}

grpc::Status AdminService::GetTable(grpc::ServerContext* call, const admin::GetTableRequest* request, admin::Table* reply) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kRead);
  const admin::Table::View view = request->view() == admin::Table::VIEW_UNSPECIFIED ? admin::Table::SCHEMA_VIEW : request->view();
  if (table.ok()) Describe(request->name(), (*table)->record(), view, reply);
  return ToGrpc(table.status());
}

grpc::Status AdminService::ListTables(grpc::ServerContext* call, const admin::ListTablesRequest* request,
                                      admin::ListTablesResponse* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_TRY(CheckInstanceName(request->parent()));
    if (request->page_size() < 0) return InvalidArgument("page_size is negative; use 0 for all tables");
    TUSK_ASSIGN(const auto tables, tables_.List());
    for (const std::shared_ptr<const Table>& table : tables) {
      if (!HasPermission(caller, table->record(), Permission::kRead)) continue;
      // A page's token is the name of its first table.
      if (table->name() < request->page_token()) continue;
      if (request->page_size() > 0 && reply->tables_size() == request->page_size()) {
        reply->set_next_page_token(table->name());
        break;
      }
      Describe(request->parent() + "/tables/" + table->name(), table->record(), request->view(), reply->add_tables());
    }
    return OkStatus();
  }());
}

// The operation is complete when it is returned, so no client has to ask for it again.
grpc::Status AdminService::UpdateTable(grpc::ServerContext* call, const admin::UpdateTableRequest* request,
                                       admin::Operation* reply) {
  return ToGrpc([&]() -> Status {
    const std::string& name = request->table().name();
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, name, Permission::kAdmin));
    TUSK_ASSIGN(const wire::TableRecord record, tables_.Update(*table, request->table(), request->update_mask()));
    if (record.has_change_stream()) TUSK_TRY(AwaitEarlierWrites(router_, *table, [call] { return call->IsCancelled(); }));
    FinishOperation(name, record, reply);
    return OkStatus();
  }());
}

grpc::Status AdminService::DeleteTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request,
                                       google::protobuf::Empty*) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kAdmin);
  return ToGrpc(table.ok() ? tables_.Delete(**table) : table.status());
}

grpc::Status AdminService::UndeleteTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request,
                                         admin::Operation* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_ASSIGN(const std::string name, ParseTableName(request->name()));
    TUSK_ASSIGN(const wire::TableRecord record, tables_.Undelete(caller, name));
    FinishOperation(request->name(), record, reply);
    return OkStatus();
  }());
}

grpc::Status AdminService::PurgeTable(grpc::ServerContext* call, const admin::DeleteTableRequest* request,
                                      google::protobuf::Empty*) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_ASSIGN(const std::string name, ParseTableName(request->name()));
    return tables_.Purge(caller, name);
  }());
}

grpc::Status AdminService::ModifyColumnFamilies(grpc::ServerContext* call, const admin::ModifyColumnFamiliesRequest* request,
                                                admin::Table* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
    TUSK_ASSIGN(const wire::TableRecord record, tables_.Modify(*table, request->modifications()));
    Describe(request->name(), record, admin::Table::SCHEMA_VIEW, reply);
    return OkStatus();
  }());
}

grpc::Status AdminService::CompactRows(grpc::ServerContext* call, const admin::CompactRowsRequest* request,
                                       google::protobuf::Empty*) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
    const KeyRange rows{request->start(), request->end()};
    if (rows.empty()) return InvalidArgument("the rows end before they start");
    return router_.Compact(*table, rows, request->is_major(), [call] { return call->IsCancelled(); });
  }());
}

grpc::Status AdminService::DropRowRange(grpc::ServerContext* call, const admin::DropRowRangeRequest* request,
                                        google::protobuf::Empty*) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
    // Bigtable defines the value false as doing nothing.
    if (request->has_delete_all_data_from_table() && !request->delete_all_data_from_table()) return OkStatus();
    if (!request->delete_all_data_from_table() && request->row_key_prefix().empty()) {
      return InvalidArgument("row_key_prefix is empty; to delete all rows, set delete_all_data_from_table");
    }
    return router_.Drop(*table, KeyRange::Prefix(request->row_key_prefix()), [call] { return call->IsCancelled(); });
  }());
}

// Every read sees all acknowledged writes, so a token only has to belong to its table.
grpc::Status AdminService::GenerateConsistencyToken(grpc::ServerContext* call,
                                                    const admin::GenerateConsistencyTokenRequest* request,
                                                    admin::GenerateConsistencyTokenResponse* reply) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kRead);
  if (table.ok()) reply->set_consistency_token((*table)->id());
  return ToGrpc(table.status());
}

grpc::Status AdminService::CheckConsistency(grpc::ServerContext* call, const admin::CheckConsistencyRequest* request,
                                            admin::CheckConsistencyResponse* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kRead));
    if (request->consistency_token() != table->id()) {
      return InvalidArgument("the consistency token is not one of table " + table->name() + "; call GenerateConsistencyToken");
    }
    reply->set_consistent(true);
    return OkStatus();
  }());
}

grpc::Status AdminService::GetIamPolicy(grpc::ServerContext* call, const iam::GetIamPolicyRequest* request, iam::Policy* reply) {
  const auto table = AuthorizeTable(router_, *call, request->resource(), Permission::kAdmin);
  if (table.ok()) *reply = PolicyOf((*table)->id(), (*table)->record());
  return ToGrpc(table.status());
}

grpc::Status AdminService::SetIamPolicy(grpc::ServerContext* call, const iam::SetIamPolicyRequest* request, iam::Policy* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->resource(), Permission::kAdmin));
    if (!request->has_policy()) return InvalidArgument("the request has no policy; give an empty one to revoke all permissions");
    const auto& paths = request->update_mask().paths();
    if (!paths.empty() && std::ranges::count(paths, "bindings") == 0) {
      return Status(Code::kUnimplemented, "an update_mask without bindings is not supported; leave it out");
    }
    TUSK_ASSIGN(const wire::TableRecord record, tables_.SetPolicy(caller, *table, request->policy()));
    *reply = PolicyOf(table->id(), record);
    return OkStatus();
  }());
}

grpc::Status AdminService::TestIamPermissions(grpc::ServerContext* call, const iam::TestIamPermissionsRequest* request,
                                              iam::TestIamPermissionsResponse* reply) {
  return ToGrpc([&]() -> Status {
    TUSK_ASSIGN(const Caller caller, CallerOf(*call));
    TUSK_ASSIGN(const std::string name, ParseTableName(request->resource()));
    const auto table = router_.FindTable(name);
    // IAM defines that nobody has a permission on a resource that does not exist.
    if (table.status().code() != Code::kNotFound) TUSK_TRY(table.status());
    for (const std::string& asked : request->permissions()) {
      TUSK_ASSIGN(const Permission needed, ParseIamPermission(asked));
      if (table.ok() && HasPermission(caller, (*table)->record(), needed)) reply->add_permissions(asked);
    }
    return OkStatus();
  }());
}

}  // namespace tusk::tablets
