#include "tablets/bigtable/admin_service.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/bigtable/call_gate.h"
#include "tablets/bigtable/calls.h"
#include "tablets/model/change_stream.h"
#include "tablets/server/change_reader.h"

namespace tusk::tablets {
namespace {

// These are Bigtable's rules for new names. Tables and families that HBase's clients have created can be used all the same.
constexpr size_t kMaxBigtableTableNameBytes = 50, kMaxBigtableFamilyNameBytes = 64;

Status CheckBigtableName(std::string_view what, std::string_view name, size_t max_bytes) {
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
  };
  if (!name.empty() && name.size() <= max_bytes && std::ranges::all_of(name, is_allowed)) return OkStatus();
  return InvalidArgument(QuoteKey(name) + " cannot be the name of a " + std::string(what) + "; use 1 to " +
                         std::to_string(max_bytes) +
                         " letters, digits, underscores, hyphens and periods. Only HBase's clients create other names");
}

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

void AdminService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/google.bigtable.admin.v2.BigtableTableAdmin/";
  methods.Add(service + "CreateTable", this, &AdminService::CreateTable);
  methods.Add(service + "GetTable", this, &AdminService::GetTable);
  methods.Add(service + "ListTables", this, &AdminService::ListTables);
  methods.Add(service + "UpdateTable", this, &AdminService::UpdateTable);
  methods.Add(service + "UndeleteTable", this, &AdminService::UndeleteTable);
  methods.Add(service + "PurgeTable", this, &AdminService::PurgeTable);
  methods.Add(service + "DeleteTable", this, &AdminService::DeleteTable);
  methods.Add(service + "ModifyColumnFamilies", this, &AdminService::ModifyColumnFamilies);
  methods.Add(service + "CompactRows", this, &AdminService::CompactRows);
  methods.Add(service + "DropRowRange", this, &AdminService::DropRowRange);
  methods.Add(service + "GenerateConsistencyToken", this, &AdminService::GenerateConsistencyToken);
  methods.Add(service + "CheckConsistency", this, &AdminService::CheckConsistency);
  methods.Add(service + "GetIamPolicy", this, &AdminService::GetIamPolicy);
  methods.Add(service + "SetIamPolicy", this, &AdminService::SetIamPolicy);
  methods.Add(service + "TestIamPermissions", this, &AdminService::TestIamPermissions);
}

Status AdminService::CreateTable(serve::GrpcCall* call, const admin::CreateTableRequest* request, admin::Table* reply) {
  TUSK_ASSIGN(const Caller caller, CallerOf(*call));
  TUSK_TRY(CheckInstanceName(request->parent()));
  TUSK_TRY(CheckBigtableName("table", request->table_id(), kMaxBigtableTableNameBytes));
  for (const auto& [name, family] : request->table().column_families())
    TUSK_TRY(CheckBigtableName("column family", name, kMaxBigtableFamilyNameBytes));
  std::vector<std::string> splits;
  for (const admin::CreateTableRequest::Split& split : request->initial_splits()) splits.push_back(split.key());
  TUSK_ASSIGN(const wire::TableRecord record,
              tables_.Create(request->table_id(), request->table(), std::move(splits), caller.user));
  Describe(request->parent() + "/tables/" + record.name(), record, admin::Table::SCHEMA_VIEW, reply);
  return OkStatus();
}

Status AdminService::GetTable(serve::GrpcCall* call, const admin::GetTableRequest* request, admin::Table* reply) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kRead);
  const admin::Table::View view = request->view() == admin::Table::VIEW_UNSPECIFIED ? admin::Table::SCHEMA_VIEW : request->view();
  if (table.ok()) Describe(request->name(), (*table)->record(), view, reply);
  return table.status();
}

Status AdminService::ListTables(serve::GrpcCall* call, const admin::ListTablesRequest* request,
                                admin::ListTablesResponse* reply) {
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
}

// The operation is complete when it is returned, so no client has to ask for it again.
Status AdminService::UpdateTable(serve::GrpcCall* call, const admin::UpdateTableRequest* request, admin::Operation* reply) {
  const std::string& name = request->table().name();
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, name, Permission::kAdmin));
  TUSK_ASSIGN(const wire::TableRecord record, tables_.Update(*table, request->table(), request->update_mask()));
  if (record.has_change_stream()) TUSK_TRY(AwaitEarlierWrites(router_, *table, [call] { return call->IsCancelled(); }));
  FinishOperation(name, record, reply);
  return OkStatus();
}

Status AdminService::DeleteTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, google::protobuf::Empty*) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kAdmin);
  return table.ok() ? tables_.Delete(**table) : table.status();
}

Status AdminService::UndeleteTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, admin::Operation* reply) {
  TUSK_ASSIGN(const Caller caller, CallerOf(*call));
  TUSK_ASSIGN(const std::string name, ParseTableName(request->name()));
  TUSK_ASSIGN(const wire::TableRecord record, tables_.Undelete(caller, name));
  FinishOperation(request->name(), record, reply);
  return OkStatus();
}

Status AdminService::PurgeTable(serve::GrpcCall* call, const admin::DeleteTableRequest* request, google::protobuf::Empty*) {
  TUSK_ASSIGN(const Caller caller, CallerOf(*call));
  TUSK_ASSIGN(const std::string name, ParseTableName(request->name()));
  return tables_.Purge(caller, name);
}

Status AdminService::ModifyColumnFamilies(serve::GrpcCall* call, const admin::ModifyColumnFamiliesRequest* request,
                                          admin::Table* reply) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
  for (const auto& modification : request->modifications()) {
    if (modification.has_create()) TUSK_TRY(CheckBigtableName("column family", modification.id(), kMaxBigtableFamilyNameBytes));
  }
  TUSK_ASSIGN(const wire::TableRecord record, tables_.Modify(*table, request->modifications()));
  Describe(request->name(), record, admin::Table::SCHEMA_VIEW, reply);
  return OkStatus();
}

Status AdminService::CompactRows(serve::GrpcCall* call, const admin::CompactRowsRequest* request, google::protobuf::Empty*) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
  const KeyRange rows{request->start(), request->end()};
  if (rows.empty()) return InvalidArgument("the rows end before they start");
  return router_.Compact(*table, rows, request->is_major(), [call] { return call->IsCancelled(); });
}

Status AdminService::DropRowRange(serve::GrpcCall* call, const admin::DropRowRangeRequest* request, google::protobuf::Empty*) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kAdmin));
  // Bigtable defines the value false as doing nothing.
  if (request->has_delete_all_data_from_table() && !request->delete_all_data_from_table()) return OkStatus();
  if (!request->delete_all_data_from_table() && request->row_key_prefix().empty()) {
    return InvalidArgument("row_key_prefix is empty; to delete all rows, set delete_all_data_from_table");
  }
  return router_.Drop(*table, KeyRange::Prefix(request->row_key_prefix()), [call] { return call->IsCancelled(); });
}

// Every read sees all acknowledged writes, so a token only has to belong to its table.
Status AdminService::GenerateConsistencyToken(serve::GrpcCall* call, const admin::GenerateConsistencyTokenRequest* request,
                                              admin::GenerateConsistencyTokenResponse* reply) {
  const auto table = AuthorizeTable(router_, *call, request->name(), Permission::kRead);
  if (table.ok()) reply->set_consistency_token((*table)->id());
  return table.status();
}

Status AdminService::CheckConsistency(serve::GrpcCall* call, const admin::CheckConsistencyRequest* request,
                                      admin::CheckConsistencyResponse* reply) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->name(), Permission::kRead));
  if (request->consistency_token() != table->id()) {
    return InvalidArgument("the consistency token is not one of table " + table->name() + "; call GenerateConsistencyToken");
  }
  reply->set_consistent(true);
  return OkStatus();
}

Status AdminService::GetIamPolicy(serve::GrpcCall* call, const iam::GetIamPolicyRequest* request, iam::Policy* reply) {
  const auto table = AuthorizeTable(router_, *call, request->resource(), Permission::kAdmin);
  if (table.ok()) *reply = PolicyOf((*table)->id(), (*table)->record());
  return table.status();
}

Status AdminService::SetIamPolicy(serve::GrpcCall* call, const iam::SetIamPolicyRequest* request, iam::Policy* reply) {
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
}

Status AdminService::TestIamPermissions(serve::GrpcCall* call, const iam::TestIamPermissionsRequest* request,
                                        iam::TestIamPermissionsResponse* reply) {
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
}

}  // namespace tusk::tablets
