#include "ingest/write_api/row_decoder.h"

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "ingest/write_api/rows/arrow_rows.h"
#include "ingest/write_api/rows/json_rows.h"
#include "ingest/write_api/rows/proto_rows.h"

namespace tusk::sql::ingest {

bool RowDecoder::Note(const api::AppendRowsRequest& request) {
  if (request.default_missing_value_interpretation() != api::AppendRowsRequest::MISSING_VALUE_INTERPRETATION_UNSPECIFIED)
    missing_means_default_ = request.default_missing_value_interpretation() == api::AppendRowsRequest::DEFAULT_VALUE;
  // Some libraries send theirs with every request.
  if (const std::string& arrow = request.arrow_rows().writer_schema().serialized_schema();
      !arrow.empty() && arrow != arrow_bytes_) {
    arrow_bytes_ = arrow;
    arrow_ = ReadArrowSchema(arrow);
    return true;
  }
  if (!request.proto_rows().writer_schema().has_proto_descriptor()) return false;
  const auto& descriptor = request.proto_rows().writer_schema().proto_descriptor();
  std::string bytes = descriptor.SerializeAsString();
  if (descriptor_ && bytes == descriptor_bytes_) return false;
  descriptor_ = descriptor;
  descriptor_bytes_ = std::move(bytes);
  planned_for_ = nullptr;
  return true;
}

Result<MissingMeansDefault> RowDecoder::DefaultsOf(const api::AppendRowsRequest& request, const Schema& schema) const {
  MissingMeansDefault defaults(schema.row.children.size(), missing_means_default_);
  for (const auto& [name, meaning] : request.missing_value_interpretations()) {
    const int place = schema.row.PlaceOf(name);
    if (place < 0)
      return InvalidArgument("missing_value_interpretations names " + QuoteJson(name) +
                             ", which is no column of the table; leave it out.");
    if (meaning != api::AppendRowsRequest::MISSING_VALUE_INTERPRETATION_UNSPECIFIED)
      defaults[place] = meaning == api::AppendRowsRequest::DEFAULT_VALUE;
  }
  return defaults;
}

Result<std::unique_ptr<RowSource>> RowDecoder::Read(const api::AppendRowsRequest& request, const SchemaPtr& schema) {
  using Rows = std::unique_ptr<RowSource>;
  if (request.has_proto_rows() + request.has_arrow_rows() + request.has_json_rows() > 1)
    return InvalidArgument("The request has rows in two forms; send proto_rows or arrow_rows.");
  if (request.has_json_rows()) {
    const auto& json = request.json_rows();
    return Rows(new JsonRows(*schema, {json.rows().begin(), json.rows().end()}, json.ignore_unknown_fields()));
  }
  TUSK_ASSIGN(MissingMeansDefault defaults, DefaultsOf(request, *schema));
  if (request.has_arrow_rows()) {
    TUSK_TRY(arrow_.status());
    return ArrowRowsOf(*schema, *arrow_, request.arrow_rows().rows().serialized_record_batch(), std::move(defaults));
  }
  if (!request.has_proto_rows()) return InvalidArgument("Rows must be specified, as proto_rows or arrow_rows.");
  if (!descriptor_)
    return InvalidArgument("The first request of a connection needs writer_schema.proto_descriptor; send it with the rows.");
  if (planned_for_ != schema) {
    TUSK_ASSIGN(plan_, PlanProto(*descriptor_, *schema));
    planned_for_ = schema;
  }
  return Rows(new ProtoRows(*schema, plan_, request.proto_rows().rows().serialized_rows(), std::move(defaults)));
}

std::variant<std::unique_ptr<RowSource>, Refusal> RowDecoder::RowsOf(const api::AppendRowsRequest& request,
                                                                     const SchemaPtr& schema) {
  auto rows = Read(request, schema);
  if (rows.status().code() == Code::kNotFound) {
    return Refusal{.message = "Input schema has more fields than the table's schema, extra field: " +
                              QuoteJson(rows.status().message()) + "; add the column with ALTER TABLE, or leave it out.",
                   .reason = Refusal::Reason::kExtraFields};
  }
  if (!rows.ok()) return RefusalOf(rows.status());
  if ((*rows)->size() == 0) return Refusal{.message = "Rows must be specified, and this request has none."};
  return std::move(*rows);
}

}  // namespace tusk::sql::ingest
