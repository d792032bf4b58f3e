// Rows that are JSON objects, with the names of columns as keys. A column that a row does not name gets its default. Bytes are written in Base64; a list,
// a struct and JSON itself may also stand in a string.
//
// Thread: one.
#pragma once

#include <string_view>
#include <vector>

#include "ingest/write_api/rows/json_value.h"
#include "ingest/write_api/rows/row_source.h"

namespace tusk::sql::ingest {

class JsonRows final : public RowSource {
 public:
  JsonRows(const Schema& schema, std::vector<std::string_view> rows, bool ignore_unknown_fields)
      : schema_(schema), rows_(std::move(rows)), ignores_unknown_(ignore_unknown_fields) {}
  size_t size() const override { return rows_.size(); }
  void Read(size_t row, RowSink& sink) override;
  std::string_view Raw(size_t row) const override { return rows_[row]; }

 private:
  const Schema& schema_;
  const std::vector<std::string_view> rows_;
  const bool ignores_unknown_;
  JsonReader reader_;
  std::vector<const JsonNode*> members_;
};

// A list or struct from its text.
void ReadJsonText(const Column& column, std::string_view text, RowSink& sink);

// A row as such an object. One that cannot be read is given as it came if that is a JSON object, else as {"unreadable": BASE64}.
std::string RowAsJson(RowSource& rows, size_t row);

}  // namespace tusk::sql::ingest
