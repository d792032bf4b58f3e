// Decodes the rows of a connection, with the writer's schema that its requests have sent so far.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <variant>

#include "ingest/write_api/messages.h"
#include "ingest/write_api/rows/arrow_batch.h"
#include "ingest/write_api/rows/proto_plan.h"

namespace tusk::sql::ingest {

class RowDecoder {
 public:
  // True: it brings another schema of the writer's.
  bool Note(const api::AppendRowsRequest& request);
  // The rows of that request, which must outlive them, as `schema` must.
  std::variant<std::unique_ptr<RowSource>, Refusal> RowsOf(const api::AppendRowsRequest& request, const SchemaPtr& schema);

 private:
  Result<std::unique_ptr<RowSource>> Read(const api::AppendRowsRequest& request, const SchemaPtr& schema);
  Result<MissingMeansDefault> DefaultsOf(const api::AppendRowsRequest& request, const Schema& schema) const;

  std::optional<google::protobuf::DescriptorProto> descriptor_;
  std::string descriptor_bytes_;
  Result<ArrowField> arrow_ =
      InvalidArgument("The first request of a connection needs writer_schema.serialized_schema; send it with the rows.");
  std::string arrow_bytes_;
  bool missing_means_default_ = false;
  SchemaPtr planned_for_;
  MessagePlan plan_;
};

}  // namespace tusk::sql::ingest
