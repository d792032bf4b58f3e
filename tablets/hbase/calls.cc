#include "tablets/hbase/calls.h"

#include <map>

#include "common/base/try.h"

namespace tusk::tablets::hbase {
namespace {

// The exceptions that a call declares, which are also their ids in its reply. Each includes those before it.
enum class Throws : int16_t { kIoError = 1, kIllegalArgument = 2, kAlreadyExists = 3 };

struct Call {
  Handler* handler;
  ThriftField arguments;
  Throws throws;
};

// The part of HBase's Hbase.thrift that is served. An argument has the same name in all calls of a handler.
std::map<std::string_view, Call> DeclareCalls() {
  using enum ThriftType;
  using enum Throws;
  const auto list = [](const char* name, bool is_required, const ThriftField& element) {
    return ThriftField{name, kList, is_required, {element}};
  };
  const ThriftField table{"tableName", kBinary, true}, row{"row", kBinary, true}, column{"column", kBinary, true};
  const ThriftField timestamp{"timestamp", kI64, true}, versions{"numVersions", kI32, true}, attributes{"attributes", kMap};
  const ThriftField start{"startRow", kBinary}, stop{"stopRow", kBinary}, value{"value", kBinary}, id{"id", kI32, true};
  const ThriftField amount{"amount", kI64, true}, rows = list("rows", true, row), columns = list("columns", false, column);
  const ThriftField mutation{"mutation", kStruct, true, {{"isDelete", kBool}, column, value, {"writeToWAL", kBool}}};
  const ThriftField mutations = list("mutations", true, mutation);
  const ThriftField batches = list("rowBatches", true, {"BatchMutation", kStruct, true, {row, mutations}});
  const ThriftField increment{"increment", kStruct, true, {table, row, column, amount}};
  const ThriftField append{"append", kStruct, true, {table, row, columns, list("values", true, value)}};
  const ThriftField family{"ColumnDescriptor",
                           kStruct,
                           true,
                           {{"name", kBinary, true},
                            {"maxVersions", kI32},
                            {"compression", kBinary},
                            {"inMemory", kBool},
                            {"bloomFilterType", kBinary},
                            {"bloomFilterVectorSize", kI32},
                            {"bloomFilterNbHashes", kI32},
                            {"blockCacheEnabled", kBool},
                            {"timeToLive", kI32}}};
  const ThriftField scan{"scan",
                         kStruct,
                         true,
                         {start,
                          stop,
                          {"timestamp", kI64},
                          columns,
                          {"caching", kI32},
                          {"filterString", kBinary},
                          {"batchSize", kI32},
                          {"sortColumns", kBool},
                          {"reversed", kBool},
                          {"cacheBlocks", kBool}}};

  std::map<std::string_view, Call> calls;
  const auto add = [&](const char* name, Handler* handler, std::initializer_list<const ThriftField*> arguments,
                       Throws throws = kIoError) {
    Call& call = calls.emplace(name, Call{handler, {name, kStruct}, throws}).first->second;
    for (const ThriftField* argument : arguments) call.arguments.parts.push_back(*argument);
  };
  const ThriftField families = list("columnFamilies", true, family), increments = list("increments", true, increment);
  const ThriftField prefix{"startAndPrefix", kBinary, true}, count{"nbRows", kI32, true}, unused{"argument 4", kMissing};
  add("createTable", CreateTable, {&table, &families}, kAlreadyExists);
  add("deleteTable", DeleteTable, {&table});
  add("enableTable", EnableTable, {&table});
  add("disableTable", DisableTable, {&table});
  add("isTableEnabled", IsTableEnabled, {&table});
  add("getTableNames", GetTableNames, {});
  add("getColumnDescriptors", GetColumnDescriptors, {&table});
  add("getTableRegions", GetTableRegions, {&table});
  add("compact", Compact, {&table});
  add("majorCompact", MajorCompact, {&table});
  add("get", GetCells, {&table, &row, &column, &attributes});
  add("getVer", GetCells, {&table, &row, &column, &versions, &attributes});
  add("getVerTs", GetCells, {&table, &row, &column, &timestamp, &versions, &attributes});
  add("getRow", GetRows, {&table, &row, &attributes});
  add("getRowTs", GetRows, {&table, &row, &timestamp, &attributes});
  add("getRowWithColumns", GetRows, {&table, &row, &columns, &attributes});
  add("getRowWithColumnsTs", GetRows, {&table, &row, &columns, &timestamp, &attributes});
  add("getRows", GetRows, {&table, &rows, &attributes});
  add("getRowsTs", GetRows, {&table, &rows, &timestamp, &attributes});
  add("getRowsWithColumns", GetRows, {&table, &rows, &columns, &attributes});
  add("getRowsWithColumnsTs", GetRows, {&table, &rows, &columns, &timestamp, &attributes});
  add("scannerOpen", OpenScanner, {&table, &start, &columns, &attributes});
  add("scannerOpenTs", OpenScanner, {&table, &start, &columns, &timestamp, &attributes});
  add("scannerOpenWithStop", OpenScanner, {&table, &start, &stop, &columns, &attributes});
  add("scannerOpenWithStopTs", OpenScanner, {&table, &start, &stop, &columns, &timestamp, &attributes});
  add("scannerOpenWithPrefix", OpenScanner, {&table, &prefix, &columns, &attributes});
  add("scannerOpenWithScan", OpenScanner, {&table, &scan, &attributes});
  add("scannerGet", GetFromScanner, {&id}, kIllegalArgument);
  add("scannerGetList", GetFromScanner, {&id, &count}, kIllegalArgument);
  add("scannerClose", CloseScanner, {&id}, kIllegalArgument);
  add("mutateRow", MutateRows, {&table, &row, &mutations, &attributes}, kIllegalArgument);
  add("mutateRowTs", MutateRows, {&table, &row, &mutations, &timestamp, &attributes}, kIllegalArgument);
  add("mutateRows", MutateRows, {&table, &batches, &attributes}, kIllegalArgument);
  add("mutateRowsTs", MutateRows, {&table, &batches, &timestamp, &attributes}, kIllegalArgument);
  add("deleteAll", DeleteAll, {&table, &row, &column, &attributes});
  add("deleteAllTs", DeleteAll, {&table, &row, &column, &timestamp, &attributes});
  add("deleteAllRow", DeleteAll, {&table, &row, &attributes});
  add("deleteAllRowTs", DeleteAll, {&table, &row, &timestamp, &attributes});
  add("checkAndPut", CheckAndPut, {&table, &row, &column, &unused, &value, &mutation, &attributes}, kIllegalArgument);
  add("atomicIncrement", AtomicIncrement, {&table, &row, &column, &amount}, kIllegalArgument);
  add("increment", Increment, {&increment});
  add("incrementRows", IncrementRows, {&increments});
  add("append", Append, {&append});
  return calls;
}

Result<ThriftValue> RunCall(Session& session, const Call& call, Result<ThriftValue> body) {
  TUSK_ASSIGN(ThriftValue arguments, std::move(body));
  TUSK_TRY(BindFields(call.arguments, &arguments));
  if (const ThriftValue& attributes = arguments["attributes"]; !attributes.parts.empty()) {
    return Status(Code::kUnimplemented,
                  "the attribute " + QuoteKey(attributes.parts[0].bytes) + " is not supported; leave it out");
  }
  return call.handler(session, arguments);
}

}  // namespace

// Programs look for the names of Java's exceptions in the messages.
Result<std::shared_ptr<const Table>> Session::FindTable(const std::string& name) {
  Result<std::shared_ptr<const Table>> table = router.FindTable(WithoutDefaultNamespace(name));
  if (table.status().code() == Code::kNotFound) return table.status().WithContext("TableNotFoundException");
  return table;
}

Result<std::shared_ptr<const Table>> Session::FindEnabledTable(const std::string& name) {
  TUSK_ASSIGN(std::shared_ptr<const Table> table, FindTable(name));
  TUSK_TRY(table->CheckEnabled().WithContext("TableNotEnabledException"));
  return table;
}

Status Session::ReadRows(const Table& table, const std::set<std::string_view>& keys, const bt::RowFilter& filter,
                         const std::function<Status(const RowView&)>& visit, Repeated<bt::ColumnRange> columns) {
  if (keys.contains("")) return InvalidArgument("the row key is empty; row keys have at least one byte");
  std::vector<KeyRange> rows;
  rows.reserve(keys.size());
  for (const std::string_view key : keys) rows.push_back(KeyRange::Row(key));
  Scan scan{.cursor = RangeCursor(std::move(rows), false), .filter = filter, .columns = std::move(columns)};
  while (!scan.done()) {
    TUSK_ASSIGN(const wire::RowPage page, router.ReadPage(table, &scan, is_cancelled));
    TUSK_TRY(ForEachRow(page.rows(), visit));
  }
  return OkStatus();
}

std::string AnswerCall(Session& session, ThriftMessage call) {
  static const std::map<std::string_view, Call> kCalls = DeclareCalls();
  const auto known = kCalls.find(call.header.method);
  if (known == kCalls.end()) {
    return RefuseCall(call.header, {Code::kUnimplemented, "the call " + QuoteKey(call.header.method) + " is not supported; " +
                                                              "docs/tablets/hbase.md lists the calls of Thrift 1 that are"});
  }
  Result<ThriftValue> result = RunCall(session, known->second, std::move(call.body));
  ThriftValue reply = ThriftValue::Struct();
  if (!result.ok()) {
    const Code code = result.status().code();
    const Throws fitting = code == Code::kAlreadyExists     ? Throws::kAlreadyExists
                           : code == Code::kInvalidArgument ? Throws::kIllegalArgument
                                                            : Throws::kIoError;
    ThriftValue exception = ThriftValue::Struct();
    exception.Set(1, ThriftValue::Binary(result.status().message()));
    reply.Set(static_cast<int16_t>(fitting <= known->second.throws ? fitting : Throws::kIoError), std::move(exception));
  } else if (result->exists()) {
    reply.Set(0, std::move(*result));
  }
  call.header.kind = MessageKind::kReply;
  return EncodeMessage(call.header, reply);
}

std::string RefuseCall(MessageHeader call, const Status& reason) {
  // These are types of Thrift's TApplicationException.
  constexpr int64_t kUnknown = 0, kUnknownMethod = 1;
  ThriftValue exception = ThriftValue::Struct();
  exception.Set(1, ThriftValue::Binary(reason.message()));
  // All calls declare IOError, and happybase cannot print the message of the other exception.
  if (reason.code() == Code::kPermissionDenied) {
    ThriftValue reply = ThriftValue::Struct();
    reply.Set(static_cast<int16_t>(Throws::kIoError), std::move(exception));
    call.kind = MessageKind::kReply;
    return EncodeMessage(call, reply);
  }
  exception.Set(2, ThriftValue::Number(ThriftType::kI32, reason.code() == Code::kUnimplemented ? kUnknownMethod : kUnknown));
  call.kind = MessageKind::kException;
  return EncodeMessage(call, exception);
}

}  // namespace tusk::tablets::hbase
