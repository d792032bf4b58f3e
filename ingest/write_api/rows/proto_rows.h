// Rows that are protocol buffers, read as proto2 by a plan, without a message object for each: the library's reflection would take longer than all
// else that is done with a row.
//
// Source: protobuf.dev, "Encoding". Thread: one.
#pragma once

#include <google/protobuf/repeated_ptr_field.h>

#include <vector>

#include "common/base/byte_codec.h"
#include "ingest/write_api/rows/proto_plan.h"

namespace tusk::sql::ingest {

class ProtoRows final : public RowSource {
 public:
  ProtoRows(const Schema& schema, const MessagePlan& plan, const google::protobuf::RepeatedPtrField<std::string>& rows,
            MissingMeansDefault defaults)
      : schema_(schema), plan_(plan), rows_(rows), defaults_(std::move(defaults)) {}
  size_t size() const override { return static_cast<size_t>(rows_.size()); }
  void Read(size_t row, RowSink& sink) override;
  std::string_view Raw(size_t row) const override { return rows_[static_cast<int>(row)]; }

 private:
  // Fields come in any order, and a repeated one in many pieces; so a message is sorted into slots before it is told.
  struct Piece {
    std::string_view wire;  // one value, or several packed ones, without tag
    uint32_t next = 0;      // of the same field; 0: none
  };
  struct Slot {
    uint32_t first = 0, last = 0;  // pieces
    size_t values = 0;
  };
  bool Sort(const MessagePlan& plan, std::string_view message);  // into new slots; false: the sink is told why not
  void EmitFields(const MessagePlan& plan, const Column& owner, std::string_view message);
  void EmitField(const FieldPlan& field, const Column& column, Slot slot, bool missing_means_default);
  void EmitValue(const FieldPlan& field, const Column& column, ByteReader& wire);
  void EmitPlainMessage(const FieldPlan& field, const Column& column, std::string_view message);

  const Schema& schema_;
  const MessagePlan& plan_;
  const google::protobuf::RepeatedPtrField<std::string>& rows_;
  const MissingMeansDefault defaults_;
  RowSink* sink_ = nullptr;
  std::vector<Piece> pieces_;  // of the messages at hand, one within the other
  std::vector<Slot> slots_;
};

}  // namespace tusk::sql::ingest
