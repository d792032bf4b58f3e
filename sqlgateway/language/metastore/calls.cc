#include "sqlgateway/language/metastore/calls.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::metastore {
namespace {

constexpr int kInternalError = 6;

void ReadScalarArgument(std::string_view meaning, const ThriftValue& value, ObjectReader& in, Request* request) {
  if (meaning == "db") in.Read(value, &request->database);
  if (meaning == "table") in.Read(value, &request->table);
  if (meaning == "text") in.Read(value, &request->text);
  if (meaning == "renewer") in.Read(value, &request->renewer);
  if (meaning == "name") in.Read(value, &request->names.emplace_back());
  if (meaning == "delete") in.Read(value, &request->deletes_data);
  if (meaning == "cascade") in.Read(value, &request->cascades);
  if (meaning == "lenient") in.Read(value, &request->is_lenient);
  if (meaning == "catalog") in.CheckCatalog(value.bytes);
  if (meaning == "max" && in.Has(value, ThriftType::kI16) && value.number >= 0)
    request->limit = static_cast<size_t>(value.number);
}

void ReadArgument(std::string_view meaning, const ThriftValue& value, ObjectReader& in, Request* request) {
  if (!value.exists()) return;
  ReadScalarArgument(meaning, value, in, request);
  if (meaning == "values") in.Read(value, &request->values);
  if (meaning == "names") in.Read(value, &request->names);
  if (meaning == "Database") in.Read(value, &request->new_database);
  if (meaning == "Table") in.Read(value, &request->new_table);
  if (meaning == "Partition") in.Read(value, &request->partitions.emplace_back());
  if (meaning == "Partitions") in.Read(value, &request->partitions);
  if (meaning == "selection") {
    ReadArgument("names", FieldOf(value, 1), in, request);
    in.Refuse(FieldOf(value, 2), "exprs");
  }
  if (meaning.starts_with('!')) in.Refuse(value, meaning.substr(1));
  request->has_names |= meaning.starts_with("name");
}

// Since Hive 3, clients write @CATALOG#DATABASE, with ! for an empty name.
std::string WithoutCatalog(std::string_view database, ObjectReader& in) {
  if (const size_t mark = database.find('#'); database.starts_with('@') && mark != std::string_view::npos) {
    in.CheckCatalog(database.substr(1, mark - 1));
    database.remove_prefix(mark + 1);
  }
  return database == "!" ? "" : text::ToLower(database);
}

char ExceptionOf(std::string_view code) {
  if (code == sqlstate::kUndefinedTable || code == sqlstate::kUndefinedSchema || code == sqlstate::kUndefinedObject) return 'N';
  if (code == sqlstate::kDuplicateTable || code == sqlstate::kDuplicateSchema || code == sqlstate::kDuplicateObject) return 'A';
  return code == sqlstate::kDependentObjects || code == sqlstate::kNotSupported ? 'I' : 'M';
}

}  // namespace

Result<Request> DecodeRequest(const thrift::ThriftMessage& call) {
  const Method* const method = FindMethod(call.header.method);
  // Clients look for these words.
  if (method == nullptr) return InvalidArgument("Invalid method name: '" + call.header.method + "'");
  if (call.header.is_compact)
    return InvalidArgument("the compact protocol is not served; set hive.metastore.thrift.compact.protocol.enabled=false");
  TUSK_TRY(call.body.status());
  Request request{.operation = method->operation};
  ObjectReader in;
  const ThriftValue* fields = &*call.body;
  int id = 0;
  for (const std::string_view meaning : text::SplitNonEmpty(method->arguments, " ")) {
    if (meaning == "request") {
      fields = &FieldOf(*fields, 1);
      if (fields->type != ThriftType::kStruct) return InvalidArgument(call.header.method + " needs a request");
      continue;
    }
    ++id;
    if (meaning == "Partition" && !FieldOf(*fields, id).exists())
      return InvalidArgument(call.header.method + " needs a partition");
    ReadArgument(meaning, FieldOf(*fields, id), in, &request);
  }
  if (request.table.empty() && !request.partitions.empty()) {
    request.database = request.partitions[0].database;
    request.table = request.partitions[0].table;
  }
  request.database = WithoutCatalog(request.database, in);
  request.table = text::ToLower(request.table);
  TUSK_TRY(in.status());
  return request;
}

std::string EncodeReply(thrift::MessageHeader call, ThriftValue result) {
  const Method* const method = CHECK_NOTNULL(FindMethod(call.method));
  ThriftValue returned = ThriftValue::Struct();
  switch (method->reply) {
    case Method::Reply::kPlain: returned = std::move(result); break;
    case Method::Reply::kCount: returned = ThriftValue::Number(ThriftType::kI32, std::ssize(result.parts)); break;
    case Method::Reply::kFirst: returned = std::move(result.parts.at(0)); break;
    case Method::Reply::kTrue: returned = ThriftValue::Number(ThriftType::kBool, 1); break;
    case Method::Reply::kInStruct:
      if (result.exists()) returned.Set(1, std::move(result));
      break;
  }
  ThriftValue body = ThriftValue::Struct();
  if (returned.exists()) body.Set(0, std::move(returned));
  call.kind = thrift::MessageKind::kReply;
  return thrift::EncodeMessage(call, body);
}

std::string EncodeFailure(thrift::MessageHeader call, const Status& failure) {
  const Method* const method = FindMethod(call.method);
  const ThriftValue message = ToThrift(ToPlainStatus(failure).message());
  // Hive 2 and Hive 3 number the exceptions of get_partition_names differently, and a failure must not pass for a missing table.
  const char exception = ExceptionOf(FromStatus(failure).code);
  const bool is_declared =
      method != nullptr && !method->exceptions.empty() && (method->name != "get_partition_names" || exception == 'N');
  call.kind = is_declared ? thrift::MessageKind::kReply : thrift::MessageKind::kException;
  if (!is_declared)
    return thrift::EncodeMessage(
        call, StructOf({message, ThriftValue::Number(ThriftType::kI32, method == nullptr ? kUnknownMethod : kInternalError)}));
  size_t place = method->exceptions.find(exception);
  if (place == std::string_view::npos) place = method->exceptions.find('M');
  ThriftValue body = ThriftValue::Struct();
  body.Set(static_cast<int16_t>(place + 1), StructOf({message}));
  return thrift::EncodeMessage(call, body);
}

}  // namespace tusk::sql::metastore
