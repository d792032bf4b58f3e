#include "tablets/load/load_service.h"

#include "common/base/try.h"
#include "tablets/bigtable/calls.h"
#include "tablets/model/open_loads.h"

namespace tusk::tablets {

void LoadService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/tusk.tablets.wire.BulkLoad/";
  methods.Add(service + "BeginLoad", this, &LoadService::BeginLoad);
  methods.Add(service + "LoadRows", this, &LoadService::LoadRows);
  methods.Add(service + "EndLoad", this, &LoadService::EndLoad);
}

Status LoadService::BeginLoad(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->table_name(), Permission::kWrite));
  return tables_.Change(*table, [&](wire::TableRecord record) { return WithLoad(std::move(record), request->load()); }).status();
}

Status LoadService::LoadRows(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->table_name(), Permission::kWrite));
  return router_.Load(*table, request->load(), request->rows(), [call] { return call->IsCancelled(); });
}

Status LoadService::EndLoad(serve::GrpcCall* call, const wire::LoadCall* request, wire::LoadReply*) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->table_name(), Permission::kWrite));
  return tables_.Change(*table, [&](wire::TableRecord record) { return WithoutLoad(std::move(record), request->load()); })
      .status();
}

}  // namespace tusk::tablets
