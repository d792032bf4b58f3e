#include "sqlgateway/tools/pig/runtime/row_text.h"

#include <duckdb/common/vector/list_vector.hpp>
#include "common/base/json_text.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/jobs/exchange.h"
#include "sqlgateway/tools/pig/runtime/vectors.h"

namespace tusk::sql::pig {
namespace {

// Quotes the end of `out`, from `begin` on, if it needs that. For COPY, only NULL is written without quotes.
void QuoteCsvField(const Storage& storage, size_t begin, std::string* out) {
  const char special[] = {storage.delimiter, '"', '\n', '\r'};
  const size_t quoted_kinds = storage.is_multiline ? 4 : 2;
  const bool is_quoted = storage.format == StorageFormat::kTable || out->find_first_of(special, begin, quoted_kinds) != out->npos;
  if (!is_quoted && !storage.converts_line_ends) return;
  const std::string field = out->substr(begin);
  out->resize(begin);
  if (is_quoted) *out += '"';
  for (size_t i = 0; i < field.size(); ++i) {
    if (storage.converts_line_ends && field.compare(i, 2, "\r\n") == 0) continue;
    if (field[i] == '"') *out += '"';
    if (field[i] == '\n' && storage.ends_with_crlf) *out += '\r';
    *out += field[i];
  }
  if (is_quoted) *out += '"';
}

void AppendStoredField(const Storage& storage, size_t index, const engine::ValueIn& value, const Field& type, std::string* out) {
  const StorageFormat format = storage.format;
  if (index > 0) *out += format == StorageFormat::kTuples || format == StorageFormat::kJson ? ',' : storage.delimiter;
  if (format == StorageFormat::kJson) {
    *out += QuoteJson(type.name) + ":";
    return AppendJson(value, type, JsonStyle::kStorage, out);
  }
  if (duckdb::FlatVector::IsNull(value.vector, value.row)) return;
  const size_t begin = out->size();
  AppendText(value, type, format == StorageFormat::kTuples, out);
  if (format == StorageFormat::kCsv || format == StorageFormat::kTable) QuoteCsvField(storage, begin, out);
}

}  // namespace

std::string HeaderLine(const Storage& storage, const Schema& schema) {
  std::string line;
  for (size_t i = 0; i < schema.size(); ++i) {
    if (i > 0) line += storage.delimiter;
    line += schema[i].name.empty() ? "$" + std::to_string(i) : schema[i].name;
  }
  return line + (storage.ends_with_crlf ? "\r\n" : "\n");
}

void AppendRows(const Storage& storage, const Schema& schema, duckdb::DataChunk& rows, std::string* out) {
  if (rows.size() == 0) return;
  rows.Flatten();
  if (storage.format == StorageFormat::kChunks) {
    const std::string chunk = jobs::EncodeChunk(rows);
    AppendBigEndian(chunk.size(), out);
    *out += chunk;
    return;
  }
  // The vectors are read without further checks, so they must have exactly the schema's types.
  const Field untyped{.type = TypeKind::kTuple};
  std::vector<engine::ValueIn> columns;
  for (size_t i = 0; i < std::max<size_t>(schema.size(), 1); ++i) {
    const duckdb::LogicalType expected = EngineTypeOf(schema.empty() ? untyped : schema[i]);
    if (i >= rows.ColumnCount() || EngineTypeOf(FieldOf(rows.data[i].GetType())) != expected)
      engine::Raise(Internal("column " + std::to_string(i) + " of the query does not have the type " + expected.ToString()));
    columns.emplace_back(rows.data[i]);
  }
  const bool is_tuple = storage.format == StorageFormat::kTuples, is_json = storage.format == StorageFormat::kJson;
  const std::string_view begin = is_tuple  ? "("
                                 : is_json ? "{"
                                           : "",
                         end = is_tuple                 ? ")\n"
                               : is_json                ? "}\n"
                               : storage.ends_with_crlf ? "\r\n"
                                                        : "\n";
  for (size_t row = 0; row < rows.size(); ++row) {
    *out += begin;
    for (engine::ValueIn& column : columns) column.row = row;
    for (size_t i = 0; i < schema.size(); ++i) AppendStoredField(storage, i, columns[i], schema[i], out);
    if (schema.empty() && !duckdb::FlatVector::IsNull(rows.data[0], row)) {
      const auto& list = columns[0].Get<duckdb::list_entry_t>();
      for (engine::ValueIn field(duckdb::ListVector::GetChild(rows.data[0]), list.offset); field.row < list.offset + list.length;
           ++field.row)
        AppendStoredField(storage, field.row - list.offset, field, ElementOf(untyped), out);
    }
    *out += end;
  }
}

}  // namespace tusk::sql::pig
