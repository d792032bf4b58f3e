#include "ingest/client/grpc_messages.h"

#include <grpcpp/support/status.h>

#include <algorithm>

namespace tusk::sql::client {
namespace {

using ProtoField = google::protobuf::FieldDescriptorProto;

constexpr int64_t kLongestWaitSeconds = 3600;

Code CodeOfGrpc(int code) {
  switch (code) {
    case grpc::INVALID_ARGUMENT: return Code::kInvalidArgument;
    case grpc::DEADLINE_EXCEEDED: return Code::kDeadlineExceeded;
    case grpc::NOT_FOUND: return Code::kNotFound;
    case grpc::ALREADY_EXISTS: return Code::kAlreadyExists;
    case grpc::PERMISSION_DENIED:
    case grpc::UNAUTHENTICATED: return Code::kPermissionDenied;
    case grpc::RESOURCE_EXHAUSTED: return Code::kResourceExhausted;
    case grpc::FAILED_PRECONDITION: return Code::kFailedPrecondition;
    case grpc::OUT_OF_RANGE: return Code::kAborted;
    case grpc::UNIMPLEMENTED: return Code::kUnimplemented;
    default: return Code::kUnavailable;
  }
}

StreamColumn::Kind KindOfField(const api::TableFieldSchema& field) {
  using Field = api::TableFieldSchema;
  if (field.mode() == Field::REPEATED) return StreamColumn::Kind::kOther;
  switch (field.type()) {
    case Field::STRING: return StreamColumn::Kind::kText;
    case Field::INT64:
    case Field::DOUBLE:
    case Field::NUMERIC:
    case Field::BIGNUMERIC: return StreamColumn::Kind::kNumber;
    case Field::DATE:
    case Field::DATETIME:
    case Field::TIMESTAMP: return StreamColumn::Kind::kDay;
    default: return StreamColumn::Kind::kOther;
  }
}

ProtoField::Type ProtoTypeOf(FieldKind kind) {
  switch (kind) {
    case FieldKind::kBool: return ProtoField::TYPE_BOOL;
    case FieldKind::kFloat: return ProtoField::TYPE_FLOAT;
    case FieldKind::kDouble: return ProtoField::TYPE_DOUBLE;
    case FieldKind::kText: return ProtoField::TYPE_STRING;
    case FieldKind::kTimestamp: return ProtoField::TYPE_MESSAGE;
    default: return ProtoField::TYPE_INT64;
  }
}

void DescribeRow(const std::vector<RowField>& fields, google::protobuf::DescriptorProto* row) {
  row->set_name("Row");
  for (const RowField& field : fields) {
    ProtoField& out = *row->add_field();
    out.set_name(field.name);
    out.set_number(row->field_size());
    out.set_label(ProtoField::LABEL_OPTIONAL);
    out.set_type(ProtoTypeOf(field.kind));
    if (field.kind == FieldKind::kTimestamp) out.set_type_name(".google.protobuf.Timestamp");
  }
}

}  // namespace

Outcome OutcomeOf(const google::rpc::Status& error) {
  Outcome outcome{Status(CodeOfGrpc(error.code()), error.message())};
  for (const auto& detail : error.details()) {
    if (google::rpc::RetryInfo retry; detail.UnpackTo(&retry)) {
      outcome.wait = std::chrono::seconds(std::clamp<int64_t>(retry.retry_delay().seconds(), 0, kLongestWaitSeconds)) +
                     std::chrono::ceil<std::chrono::milliseconds>(std::chrono::nanoseconds(retry.retry_delay().nanos()));
    } else if (api::StorageError reason; detail.UnpackTo(&reason) && reason.code() == api::StorageError::STREAM_FINALIZED) {
      outcome.status = FailedPrecondition(error.message());
    }
  }
  return outcome;
}

Outcome OutcomeOf(const api::AppendRowsResponse& response) {
  if (response.has_append_result()) return {.dead_letters = response.append_result().dead_letters()};
  Outcome outcome = OutcomeOf(response.error());
  for (const api::RowError& error : response.row_errors()) outcome.refused[static_cast<size_t>(error.index())] = error.message();
  return outcome;
}

Outcome OutcomeOf(const api::BatchCommitWriteStreamsResponse& response, size_t streams) {
  const auto& errors = response.stream_errors();
  auto error =
      std::ranges::find_if(errors, [](const auto& one) { return one.code() != api::StorageError::STREAM_ALREADY_COMMITTED; });
  if (error == errors.end()) {
    if (errors.empty() || static_cast<size_t>(errors.size()) == streams) return {};
    error = errors.begin();
  }
  return {Status(error->code() == api::StorageError::STREAM_NOT_FOUND ? Code::kNotFound : Code::kFailedPrecondition,
                 "cannot commit " + error->entity() + ": " + error->error_message())};
}

WriteStream FromMessage(const api::WriteStream& message) {
  const int64_t seconds = std::clamp<int64_t>(message.create_time().seconds(), 0, INT64_MAX / 2000);
  WriteStream stream{message.name(), message.row_count(), seconds * 1000 + message.create_time().nanos() / 1'000'000,
                     message.finalized()};
  for (const auto& field : message.table_schema().fields()) stream.columns.push_back({field.name(), KindOfField(field)});
  return stream;
}

void FillRequest(const RowBatch& batch, const std::vector<RowField>& fields, bool first, api::AppendRowsRequest* request) {
  if (fields.empty()) {
    request->mutable_json_rows()->set_ignore_unknown_fields(batch.ignores_unknown_fields);
  } else if (first) {
    DescribeRow(fields, request->mutable_proto_rows()->mutable_writer_schema()->mutable_proto_descriptor());
    request->set_default_missing_value_interpretation(api::AppendRowsRequest::DEFAULT_VALUE);
    for (const RowField& field : fields)
      (*request->mutable_missing_value_interpretations())[field.name] = api::AppendRowsRequest::NULL_VALUE;
  } else {
    request->mutable_proto_rows()->clear_writer_schema();
  }
  // The strings of the request before are used again.
  auto& rows = *(fields.empty() ? request->mutable_json_rows()->mutable_rows()
                                : request->mutable_proto_rows()->mutable_rows()->mutable_serialized_rows());
  rows.Clear();
  for (size_t row = 0; row < batch.rows.size(); ++row) rows.Add()->assign(batch[row]);
}

}  // namespace tusk::sql::client
