// Which field of a writer's protocol buffers goes into which column: worked out once for a descriptor and a table.
//
// Errors: kNotFound: the table lacks a column for a field; kInvalidArgument: no row of this descriptor would fit. Thread: values.
#pragma once

#include <google/protobuf/descriptor.pb.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ingest/write_api/rows/row_source.h"

namespace tusk::sql::ingest {

struct MessagePlan;

struct FieldPlan {
  using WireType = google::protobuf::FieldDescriptorProto::Type;
  enum class Form {
    kUnsent,   // the descriptor has no field for the column
    kPlain,    // also the JSON of a list or struct
    kStruct,   // `message` has its fields
    kWrapped,  // `message` has the one field of Int64Value and its kin
    kInstant,  // `message` has the two of a Timestamp ...
    kDuration  // ... or of a Duration
  };
  Form form = Form::kUnsent;
  WireType type = google::protobuf::FieldDescriptorProto::TYPE_MESSAGE;
  bool repeated = false;
  std::optional<std::string> default_value{};  // of the descriptor, for rows without the field; as on the wire behind its tag
  std::map<int32_t, std::string> enum_names{};
  std::vector<MessagePlan> message;  // one or none
};

struct MessagePlan {
  std::vector<FieldPlan> fields;                      // one for each column
  std::vector<std::pair<uint32_t, uint32_t>> places;  // numbers of fields in their order, and which of `fields` each is
};

// Types are looked up within the descriptor; those of google.protobuf are known.
Result<MessagePlan> PlanProto(const google::protobuf::DescriptorProto& descriptor, const Schema& schema);

Scalar::Type ScalarTypeOf(FieldPlan::WireType type);

}  // namespace tusk::sql::ingest
