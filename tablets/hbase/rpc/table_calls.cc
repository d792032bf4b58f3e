// The calls of HBase's master that list, create, change and delete tables.
#include <algorithm>

#include "common/java/linear_regex.h"
#include "common/text/delimited.h"
#include "tablets/hbase/rpc/schema_attributes.h"
#include "tablets/hbase/rpc/schemas.h"
#include "tablets/hbase/rpc/services.h"

namespace tusk::tablets::hbase {
namespace {

using TableChange = std::function<Result<wire::TableRecord>(wire::TableRecord)>;
using TableTest = std::function<Result<bool>(const Table&)>;

Status CheckIsDisabled(const wire::TableRecord& table) {
  if (table.is_disabled()) return OkStatus();
  return FailedPrecondition("TableNotDisabledException: table " + table.name() + " is enabled; disable it first");
}

// Clients expect a new table to be available. If it is not by then, their next calls wait.
void AwaitOwners(Services& services, const std::string& name) {
  const ServerContext& context = services.server.context();
  for (const TimePoint deadline = context.Now() + std::chrono::seconds(10); context.Now() < deadline;) {
    const auto view = services.view();
    const auto table = view->TableByName(name);
    const auto has_owner = [](const auto& tablet) { return !tablet.second->record.owner().empty(); };
    if (table == nullptr || std::ranges::all_of(view->TabletsOf(table->id()), has_owner)) return;
    context.follower.AwaitChange(view, std::chrono::milliseconds(100));
  }
}

Result<pb::Number> ServeCreateTable(Services& services, const RpcCall& call, const pb::CreateTableRequest& request) {
  const pb::TableName& name = request.schema().table();
  TUSK_TRY(CheckTableName(name));
  if (name.space() == kSystemNamespace) return NotSupported("a table in the namespace hbase");
  TUSK_TRY(FindNamespace(services, name.space()));
  wire::TableRecord record;
  record.set_name(NameOfTable(name));
  record.set_owner(call.caller.user);
  TUSK_ASSIGN(record, WithSchema(std::move(record), request.schema()));
  const Status created = services.server.admin().Create(record, {request.splits().begin(), request.splits().end()}).status();
  TUSK_TRY(created.code() == Code::kAlreadyExists ? created.WithContext("TableExistsException") : created);
  AwaitOwners(services, record.name());
  return FinishedProcedure();
}

Result<pb::Number> ChangeTable(Services& services, const RpcCall& call, const pb::TableRequest& request,
                               const TableChange& change) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kAdmin));
  TUSK_TRY(services.server.admin().Change(*table, change));
  return FinishedProcedure();
}

Result<pb::Number> ServeDeleteTable(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kAdmin));
  TUSK_TRY(CheckIsDisabled(table->record()));
  TUSK_TRY(services.server.admin().Delete(*table));
  return FinishedProcedure();
}

template <bool kDisables>
Result<pb::Number> ServeSetDisabled(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kAdmin));
  TUSK_TRY(kDisables ? CheckIsEnabled(*table) : CheckIsDisabled(table->record()));
  TUSK_TRY(services.server.admin().SetDisabled(*table, kDisables));
  return FinishedProcedure();
}

Result<pb::Number> ServeTruncateTable(Services& services, const RpcCall& call, const pb::TruncateRequest& request) {
  const auto truncate = [](wire::TableRecord record) -> Result<wire::TableRecord> {
    TUSK_TRY(CheckIsDisabled(record));
    return Truncated(std::move(record));
  };
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kAdmin));
  TableAdmin& tables = services.server.admin();
  TUSK_TRY(request.preserves_splits() ? tables.Change(*table, truncate).status() : tables.Replace(*table, truncate));
  AwaitOwners(services, table->name());
  return FinishedProcedure();
}

Result<pb::Number> ServeModifyTable(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto schema, Decode<pb::TableSchema>(request.argument()));
  return ChangeTable(services, call, request, [&](wire::TableRecord table) { return WithSchema(std::move(table), schema); });
}

template <bool kExistsBefore, bool kExistsAfter>
Result<pb::Number> ServeChangeFamily(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto family, Decode<pb::FamilySchema>(kExistsAfter ? request.argument() : ""));
  const std::string& name = kExistsAfter ? family.name() : request.argument();
  return ChangeTable(services, call, request, [&](wire::TableRecord table) -> Result<wire::TableRecord> {
    const std::string refusal =
        "InvalidFamilyOperationException: the column family " + QuoteKey(name) + " of table " + table.name();
    if (table.families().contains(name) != kExistsBefore)
      return FailedPrecondition(refusal + (kExistsBefore ? " does not exist" : " exists already"));
    pb::TableSchema schema = SchemaOf(table);
    auto& families = *schema.mutable_families();
    if (kExistsBefore)
      families.erase(std::find_if(families.begin(), families.end(), [&](const auto& one) { return one.name() == name; }));
    if (kExistsAfter) *families.Add() = family;
    if (families.empty()) return FailedPrecondition(refusal + " is its only one");
    return WithSchema(std::move(table), schema);
  });
}

Result<pb::Number> ServeFlushTable(Services& services, const RpcCall& call, const pb::FlushRequest& request) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kAdmin));
  for (const std::string& family : request.families())
    TUSK_TRY(table->GetFamily(family).status().WithContext("NoSuchColumnFamilyException"));
  const auto ask = [](const KeyRange& rows, wire::TabletRequest* flush) {
    rows.CopyTo(flush->mutable_compact()->mutable_rows());
    flush->mutable_compact()->set_only_flushes(true);
  };
  TUSK_TRY(services.server.router().ForEachTablet(
      *table, {}, [&] { return call.IsCancelled(); }, ask, [](const KeyRange&, wire::TabletReply*) {}));
  return FinishedProcedure();
}

// This is how clients before HBase 2.6 flush a table. The reply is the time in milliseconds for which they wait.
Result<pb::Number> ServeExecProcedure(Services& services, const RpcCall& call, const pb::Text& request) {
  TUSK_ASSIGN(const auto procedure, Decode<pb::Procedure>(request.text()));
  if (procedure.name() != "flush-table-proc") return NotSupported("the procedure " + QuoteKey(procedure.name()));
  pb::FlushRequest flush;
  *flush.mutable_table() = ToTableName(procedure.instance());
  const std::string families = AttributeOr(procedure.configuration(), "family", "");
  for (const std::string_view family : text::SplitNonEmpty(families, ",")) flush.add_families(std::string(family));
  TUSK_TRY(ServeFlushTable(services, call, flush));
  return NumberMessage(60'000);
}

Result<pb::Text> ServeGetTableState(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kRead));
  return Enclosed(NumberMessage(table->record().is_disabled() ? 1 : 0));
}

Result<pb::AlterStatus> ServeGetAlterStatus(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  TUSK_ASSIGN(const auto table, services.FindTable(call.caller, request.table(), Permission::kRead));
  pb::AlterStatus status;
  status.set_regions(static_cast<uint32_t>(services.view()->TabletsOf(table->id()).size()));
  return status;
}

Result<pb::Texts> ListTablesIf(Services& services, const Caller& caller, bool with_schemas, const TableTest& test) {
  TUSK_ASSIGN(auto tables, services.server.admin().List());
  std::ranges::stable_sort(tables, {}, [](const auto& table) { return ToTableName(table->name()).space() + ":"; });
  pb::Texts list;
  for (const std::shared_ptr<const Table>& table : tables) {
    const pb::TableName name = ToTableName(table->name());
    if (!HasPermission(caller, table->record(), Permission::kRead) || !CheckTableName(name).ok()) continue;
    TUSK_ASSIGN(const bool is_listed, test(*table));
    if (is_listed) list.add_texts(with_schemas ? SchemaOf(table->record()).SerializeAsString() : name.SerializeAsString());
  }
  return list;
}

template <class Request>
Result<pb::Texts> ListMatchingTables(Services& services, const Caller& caller, bool with_schemas, const Request& request) {
  if (!request.space().empty()) TUSK_TRY(FindNamespace(services, request.space()));
  TUSK_ASSIGN(const auto pattern,
              java::LinearRegex::Compile(request.has_regex() ? request.regex() : ".*", {.use = java::RegexUse::kWholeText}));
  return ListTablesIf(services, caller, with_schemas, [&](const Table& table) -> Result<bool> {
    const pb::TableName name = ToTableName(table.name());
    if (!request.space().empty() && request.space() != name.space()) return false;
    TUSK_ASSIGN(const bool matches, pattern.Matches(table.name()));
    return matches ? true : pattern.Matches(name.space() + ":" + name.qualifier());
  });
}

Result<pb::Texts> ServeGetTableNames(Services& services, const RpcCall& call, const pb::NamesRequest& request) {
  return ListMatchingTables(services, call.caller, false, request);
}

Result<pb::Texts> ServeGetDescriptors(Services& services, const RpcCall& call, const pb::DescriptorsRequest& request) {
  if (request.tables().empty()) return ListMatchingTables(services, call.caller, true, request);
  pb::Texts list;
  for (const pb::TableName& name : request.tables()) {
    const auto table = services.FindTable(call.caller, name, Permission::kRead);
    if (table.status().code() == Code::kNotFound) continue;
    TUSK_TRY(table.status());
    list.add_texts(SchemaOf((*table)->record()).SerializeAsString());
  }
  return list;
}

template <bool kWithSchemas>
Result<pb::Texts> ServeListByNamespace(Services& services, const RpcCall& call, const pb::Text& space) {
  pb::NamesRequest request;
  request.set_space(space.text());
  return ListMatchingTables(services, call.caller, kWithSchemas, request);
}

template <bool kWithSchemas>
Result<pb::Texts> ServeListByState(Services& services, const RpcCall& call, const pb::Number& is_enabled) {
  return ListTablesIf(services, call.caller, kWithSchemas,
                      [&](const Table& table) { return table.record().is_disabled() == (is_enabled.number() == 0); });
}

}  // namespace

void AddTableCalls(Services& services) {
  services.Add("CreateTable", ServeCreateTable);
  services.Add("DeleteTable", ServeDeleteTable);
  services.Add("DisableTable", ServeSetDisabled<true>);
  services.Add("EnableTable", ServeSetDisabled<false>);
  services.Add("truncateTable", ServeTruncateTable);
  services.Add("ModifyTable", ServeModifyTable);
  services.Add("AddColumn", ServeChangeFamily<false, true>);
  services.Add("ModifyColumn", ServeChangeFamily<true, true>);
  services.Add("DeleteColumn", ServeChangeFamily<true, false>);
  services.Add("ExecProcedure", ServeExecProcedure);
  services.Add("FlushTable", ServeFlushTable);
  services.Add("GetTableState", ServeGetTableState);
  services.Add("GetSchemaAlterStatus", ServeGetAlterStatus);
  services.Add("GetTableNames", ServeGetTableNames);
  services.Add("GetTableDescriptors", ServeGetDescriptors);
  services.Add("ListTableNamesByNamespace", ServeListByNamespace<false>);
  services.Add("ListTableDescriptorsByNamespace", ServeListByNamespace<true>);
  services.Add("ListTableNamesByState", ServeListByState<false>);
  services.Add("ListTableDescriptorsByState", ServeListByState<true>);
}

}  // namespace tusk::tablets::hbase
