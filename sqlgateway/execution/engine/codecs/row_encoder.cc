#include "sqlgateway/execution/engine/codecs/row_encoder.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::engine {

struct RowEncoder::Encoding {
  duckdb::LogicalType engine_type{};
  types::Type type{types::oid::kEngine};
  bool is_binary = false;
  OutputCodec output{};
  // These belong to the current chunk.
  std::optional<duckdb::Vector> values{};
  std::optional<ValueIn> value{};
  const duckdb::ValidityMask* validity = nullptr;
};

RowEncoder::RowEncoder(const duckdb::vector<duckdb::LogicalType>& types) : encodings_(types.size()) {
  for (size_t i = 0; i < types.size(); ++i) encodings_[i].engine_type = types[i];
}

RowEncoder::~RowEncoder() = default;

void RowEncoder::SetFormats(std::vector<int16_t> formats) {
  for (size_t i = 0; i < std::min(formats.size(), encodings_.size()); ++i) encodings_[i].is_binary = formats[i] == 1;
}

void RowEncoder::SetTypes(const std::vector<types::Type>& types, std::vector<Column>* columns) {
  for (size_t i = 0; i < std::min(types.size(), encodings_.size()); ++i) {
    encodings_[i].type = types[i];
    encodings_[i].output = {};
    if (types[i].oid != types::oid::kEngine) (*columns)[i].type = ClientTypeOf(types[i]);
  }
  is_prepared_ = false;
}

void RowEncoder::Take(duckdb::ClientContext& context, std::unique_ptr<duckdb::DataChunk> chunk) {
  if (!context_) context_ = std::make_unique<CodecContext>(&context);
  chunk_ = std::move(chunk);
  is_prepared_ = false;
}

void RowEncoder::PrepareChunk() {
  for (size_t i = 0; i < encodings_.size(); ++i) {
    Encoding& column = encodings_[i];
    if (!column.output.codec) column.output = MakeOutputCodec(column.type, column.engine_type, *context_);
    column.values.emplace(column.output.Prepare(*context_, chunk_->data[i], chunk_->size()));
    column.value.emplace(*column.values);
    column.validity = &duckdb::FlatVector::Validity(*column.values);
  }
  is_prepared_ = true;
}

Status RowEncoder::AppendRow(size_t row, std::string* out) {
  const auto append = [&] {
    if (!is_prepared_) PrepareChunk();
    for (Encoding& column : encodings_) {
      const size_t offset = BeginValue(out);
      if (!column.validity->RowIsValid(row)) continue;
      column.value->row = row;
      column.is_binary ? column.output.codec->Send(*column.value, out) : column.output.codec->Output(*column.value, out);
      EndValue(offset, out);
    }
    return true;
  };
  return Try<bool>(append).status();
}

bool RowEncoder::AppendText(size_t row, size_t column, std::string* out) {
  const Result<bool> appended = Try<bool>([&] {
    if (!is_prepared_) PrepareChunk();
    Encoding& encoding = encodings_[column];
    if (!encoding.validity->RowIsValid(row)) return false;
    encoding.value->row = row;
    encoding.output.codec->Output(*encoding.value, out);
    return true;
  });
  if (!appended.ok()) error_ = appended.status();
  return appended.ok() && *appended;
}

}  // namespace tusk::sql::engine
