// Encodes chunks of the engine as rows of PostgreSQL's protocol, in text or binary form.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <duckdb/common/types/data_chunk.hpp>
#include "sqlgateway/execution/engine/engine.h"

namespace duckdb {
class ClientContext;
}

namespace tusk::sql::engine {

class CodecContext;

class RowEncoder {
 public:
  explicit RowEncoder(const duckdb::vector<duckdb::LogicalType>& types);
  ~RowEncoder();

  // These may also be called after the first chunk. SetTypes updates the types in `columns`.
  void SetFormats(std::vector<int16_t> formats);
  void SetTypes(const std::vector<types::Type>& types, std::vector<Column>* columns);

  // Row numbers refer to this chunk until the next call.
  void Take(duckdb::ClientContext& context, std::unique_ptr<duckdb::DataChunk> chunk);
  // Appends the lengths and values of all columns.
  Status AppendRow(size_t row, std::string* out);
  // Appends one value as text. Returns false for NULL, and also if it fails, which sets error().
  bool AppendText(size_t row, size_t column, std::string* out);
  const Status& error() const { return error_; }

 private:
  struct Encoding;
  void PrepareChunk();

  std::unique_ptr<CodecContext> context_;
  std::vector<Encoding> encodings_;
  std::unique_ptr<duckdb::DataChunk> chunk_;
  bool is_prepared_ = false;
  Status error_;
};

}  // namespace tusk::sql::engine
