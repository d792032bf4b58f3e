#include "ingest/write_api/messages.h"

namespace tusk::sql::ingest {
namespace {

using ApiField = api::TableFieldSchema;

// gRPC's clients take 8 KB of metadata, in which an error stands up to three times.
constexpr size_t kLongestMessage = 1000;

ApiField::Type ApiTypeOf(const Column& column) {
  switch (column.kind) {
    case Column::Kind::kBool: return ApiField::BOOL;
    case Column::Kind::kInteger: return ApiField::INT64;
    case Column::Kind::kReal: return ApiField::DOUBLE;
    case Column::Kind::kDecimal: return column.big_numeric ? ApiField::BIGNUMERIC : ApiField::NUMERIC;
    case Column::Kind::kBytes: return ApiField::BYTES;
    case Column::Kind::kDate: return ApiField::DATE;
    case Column::Kind::kTime: return ApiField::TIME;
    case Column::Kind::kDatetime: return ApiField::DATETIME;
    case Column::Kind::kTimestamp: return ApiField::TIMESTAMP;
    case Column::Kind::kInterval: return ApiField::INTERVAL;
    case Column::Kind::kStruct: return ApiField::STRUCT;
    case Column::Kind::kList:  // within a list, which BigQuery does not have
    case Column::Kind::kJson: return ApiField::JSON;
    default: return ApiField::STRING;
  }
}

void Describe(const Column& column, ApiField* field) {
  const bool repeated = column.kind == Column::Kind::kList;
  const Column& value = repeated ? column.children.front() : column;
  field->set_name(column.name);
  field->set_type(ApiTypeOf(value));
  // Libraries refuse rows without a REQUIRED field, also where the table would give it a value.
  field->set_mode(repeated                                        ? ApiField::REPEATED
                  : column.required && column.default_sql.empty() ? ApiField::REQUIRED
                                                                  : ApiField::NULLABLE);
  field->set_description(column.comment);
  field->set_default_value_expression(column.default_text.empty() ? column.default_sql : column.default_text);
  field->set_max_length(static_cast<int64_t>(column.max_characters));
  if (value.big_numeric || value.scale <= 9) {
    field->set_precision(value.precision);
    field->set_scale(value.scale);
  }
  if (value.kind != Column::Kind::kStruct) return;
  for (const Column& child : value.children) Describe(child, field->add_fields());
}

std::string Shortened(const std::string& message) {
  if (message.size() <= kLongestMessage) return message;
  size_t end = kLongestMessage;
  while (end > 0 && (message[end] & 0xC0) == 0x80) --end;
  return message.substr(0, end) + " ...";
}

}  // namespace

api::TableSchema ToMessage(const Schema& schema) {
  api::TableSchema message;
  for (const Column& column : schema.row.children) {
    if (!column.is_change_type) Describe(column, message.add_fields());
  }
  return message;
}

google::protobuf::Timestamp TimestampOf(int64_t wall_ms) {
  google::protobuf::Timestamp time;
  time.set_seconds(wall_ms / 1000);
  time.set_nanos(static_cast<int32_t>(wall_ms % 1000) * 1'000'000);
  return time;
}

api::StorageError StorageErrorOf(const Refusal& refusal, const std::string& entity) {
  api::StorageError error;
  error.set_code(static_cast<api::StorageError::Code>(refusal.reason));
  error.set_entity(Shortened(entity));
  error.set_error_message(Shortened(refusal.message));
  return error;
}

google::rpc::Status ToMessage(const Refusal& refusal, const std::string& entity) {
  google::rpc::Status status;
  status.set_code(static_cast<int32_t>(refusal.kind));
  status.set_message(Shortened(refusal.message));
  if (refusal.reason != Refusal::Reason::kNone) status.add_details()->PackFrom(StorageErrorOf(refusal, entity));
  if (refusal.wait.count() > 0) {
    const google::protobuf::Timestamp wait = TimestampOf(refusal.wait.count());
    google::rpc::RetryInfo retry;
    retry.mutable_retry_delay()->set_seconds(wait.seconds());
    retry.mutable_retry_delay()->set_nanos(wait.nanos());
    status.add_details()->PackFrom(retry);
  }
  return status;
}

}  // namespace tusk::sql::ingest
