#include "tablets/bigtable/snapshot_service.h"

#include "common/base/try.h"
#include "tablets/bigtable/calls.h"

namespace tusk::tablets {

Result<std::shared_ptr<const Table>> SnapshotService::ReadableTable(const serve::GrpcCall& call, const std::string& full_name) {
  TUSK_ASSIGN(std::shared_ptr<const Table> table, AuthorizeTable(router_, call, full_name, Permission::kRead));
  TUSK_TRY(table->CheckEnabled());
  return table;
}

void SnapshotService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/tusk.tablets.wire.Snapshots/";
  methods.Add(service + "Take", this, &SnapshotService::Take);
  methods.Add(service + "Read", this, &SnapshotService::Read);
  methods.Add(service + "Renew", this, &SnapshotService::Renew);
  methods.Add(service + "Release", this, &SnapshotService::Release);
}

Status SnapshotService::Take(serve::GrpcCall* call, const wire::TakeSnapshotRequest* request, wire::TakeSnapshotReply* reply) {
  constexpr int kMaxTables = 100;
  if (request->table_names().empty() || request->table_names_size() > kMaxTables) {
    return InvalidArgument("a snapshot has 1 to 100 tables, and the request names " +
                           std::to_string(request->table_names_size()));
  }
  std::vector<std::string> tables;
  for (const std::string& name : request->table_names()) {
    TUSK_ASSIGN(const auto table, ReadableTable(*call, name));
    tables.push_back(table->id());
  }
  const auto is_cancelled = [call] { return call->IsCancelled(); };
  TUSK_ASSIGN(*reply, snapshots_.taker.Take(tables, std::chrono::milliseconds(request->lease_ms()), is_cancelled));
  return OkStatus();
}

Status SnapshotService::Read(serve::GrpcCall* call, const wire::ReadSnapshotRequest* request, wire::ReadSnapshotReply* reply) {
  const auto table = ReadableTable(*call, request->table_name());
  return table.ok() ? snapshots_.reader.Read(**table, *request, reply) : table.status();
}

Status SnapshotService::Renew(serve::GrpcCall*, const wire::SnapshotName* request, wire::SnapshotName* reply) {
  *reply = *request;
  return snapshots_.leases.Renew(request->snapshot());
}

Status SnapshotService::Release(serve::GrpcCall*, const wire::SnapshotName* request, wire::SnapshotName* reply) {
  *reply = *request;
  return snapshots_.leases.Release(request->snapshot());
}

}  // namespace tusk::tablets
