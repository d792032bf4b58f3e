// Chooses the operation for a call of the metastore.
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/server/worker/metastore/operations.h"

namespace tusk::sql::worker {
namespace served {
namespace {

using metastore::Operation;
using metastore::ToThrift;

Result<ThriftValue> NoResult(const Status& status) {
  TUSK_TRY(status);
  return ThriftValue();
}

template <class Value>
Result<ThriftValue> AsResult(const Result<Value>& value) {
  TUSK_TRY(value.status());
  return ToThrift(*value);
}

Result<ServedPartitions> PartitionsOfCall(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  using enum Operation;
  const Operation operation = request.operation;
  if (operation == kAddPartitions || operation == kAlterPartitions) return PutPartitions(work, files, served, request);
  if (operation == kDropPartitions) return DropPartitions(work, files, served, request);
  if (operation == kListPartitionNames || (operation == kListPartitions && !request.has_names))
    return ListPartitions(work, served, request);
  TUSK_ASSIGN(const std::vector<PartitionValues> wanted, NamedValues(served, request));
  return FindPartitions(work, served, wanted);
}

Result<ThriftValue> RunOnPartitions(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  TUSK_ASSIGN(const ServedPartitions partitions, PartitionsOfCall(work, files, served, request));
  if (request.operation == Operation::kAlterPartitions) return ThriftValue();
  if (request.operation == Operation::kListPartitionNames) {
    ThriftValue names = ThriftValue::List(ThriftType::kBinary);
    for (const ServedPartition& partition : partitions)
      names.parts.push_back(ToThrift(metastore::PartitionNameOf(served.shown, partition.values)));
    return names;
  }
  TUSK_ASSIGN(ThriftValue list, DescribePartitions(work, served, partitions));
  if (request.operation != Operation::kGetPartition) return list;
  TUSK_TRY(RequireAllExist(served, partitions));
  return std::move(list.parts.at(0));
}

// Spark overwrites a table by replacing its directory, and does not tell the metastore.
Status ProtectNewDirectory(Work& work, const ServedTable& served) {
  const catalog::Relation& relation = served.table.relation;
  if (!served.table.is_external() || served.shown.type != metastore::kManagedTable || relation.owner != work.user)
    return OkStatus();
  const std::string definition = work.catalog.FolderOf(relation.schema, relation.name);
  TUSK_ASSIGN(const bool governs, warehouse::GovernsFiles(work.catalog.files(), definition));
  if (!governs) return OkStatus();
  Status applied = warehouse::ReapplyPrivileges(work.catalog.files(), definition, served.table.location());
  // The table or its schema may have been renamed since the REVOKE.
  TUSK_ASSIGN(const auto gateway, work.names.FilesOfGateway());
  if (applied.ok()) {
    applied = warehouse::GuardDirectory(*gateway, definition, served.table.location());
    // A directory has room for few guards of other names. The table is closed nevertheless, and must stay usable.
    if (!IsReadFailure(applied) && dfs::PathName(definition) != dfs::PathName(served.table.location())) applied = OkStatus();
  }
  // The directory may be missing for the moment, or be another user's.
  const bool is_not_its_own = applied.code() == Code::kNotFound || applied.code() == Code::kFailedPrecondition ||
                              applied.code() == Code::kPermissionDenied;
  return is_not_its_own ? OkStatus() : applied;
}

Result<ThriftValue> RunOnTable(Work& work, FileChanges& files, const Request& request) {
  using enum Operation;
  if (request.operation == kDropTable) {
    TUSK_ASSIGN(const catalog::Relation relation, FindRelation(work, request.database, request.table));
    return NoResult(DropTable(work, files, relation, request.deletes_data));
  }
  if (request.operation == kAddPartitions && request.partitions.empty()) return ThriftValue::List(ThriftType::kStruct);
  TUSK_ASSIGN(const ServedTable served, OpenTable(work, request.database, request.table));
  TUSK_TRY(ProtectNewDirectory(work, served));
  std::vector<metastore::Column> columns = served.shown.storage.columns;
  switch (request.operation) {
    case kGetTable: return ToThrift(served.shown);
    case kGetSchema:
      columns.insert(columns.end(), served.shown.partition_keys.begin(), served.shown.partition_keys.end());
      [[fallthrough]];
    case kGetFields: return ToThrift(columns);
    case kAlterTable: return NoResult(AlterTable(work, files, served, request.new_table));
    case kTruncateTable: return NoResult(TruncateTable(work, files, served, request));
    case kRenamePartition: return NoResult(RenamePartition(work, files, served, request));
    default: return RunOnPartitions(work, files, served, request);
  }
}

Result<ThriftValue> RunOperation(Work& work, FileChanges& files, const Request& request) {
  using enum Operation;
  switch (request.operation) {
    case kListDatabases: return AsResult(ListDatabases(work, request.database));
    case kGetDatabase: return AsResult(GetDatabase(work, request.database));
    case kCreateDatabase: return NoResult(CreateObject(work, files, metastore::RegistrationOf(request.new_database)));
    case kAlterDatabase: return NoResult(AlterDatabase(work, files, request));
    case kDropDatabase: return NoResult(DropDatabase(work, request));
    case kListTables:
    case kFilterTables: return ListTables(work, request);
    case kListTableMeta: return ListTableMeta(work, request);
    case kGetTables: return GetTables(work, request);
    case kCreateTable: return NoResult(CreateTable(work, files, request.new_table));
    case kNothing: return ThriftValue();
    case kNoNames: return ThriftValue::List(ThriftType::kBinary);
    case kNoObjects: return ThriftValue::List(ThriftType::kStruct);
    case kNoStatistics: return ThriftValue::Map(ThriftType::kBinary, ThriftType::kList);
    // Spark looks for these words.
    case kNoFunction:
      return Refuse(sqlstate::kUndefinedObject, "Function " + request.database + "." + request.text + " does not exist");
    case kDefaultValue: return request.text.empty() ? ThriftValue() : ToThrift(request.text);
    default: return RunOnTable(work, files, request);
  }
}

}  // namespace
}  // namespace served

Result<std::string> AnswerMetastoreCall(Work& work, std::string_view call) {
  TUSK_ASSIGN(const thrift::ThriftMessage message, thrift::DecodeMessage(call, metastore::kCallLimits));
  TUSK_ASSIGN(const metastore::Request request, metastore::DecodeRequest(message));
  FileChanges files(work);
  TUSK_ASSIGN(thrift::ThriftValue result, served::RunOperation(work, files, request));
  if (!files.empty() || !work.transaction.empty()) TUSK_TRY(files.Commit());
  return metastore::EncodeReply(message.header, std::move(result));
}

}  // namespace tusk::sql::worker
