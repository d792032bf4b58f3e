// Reads the values of one column of a text file. After the file's spelling has been undone, the codec of the column's type reads
// them, as it reads literals. Arrays, structs and maps can also come from JSON, or be delimited as in Hive.
//
// Errors: those of the codec, and 22023 for an ambiguous spelling.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/text/csv_layout.h"
#include "common/text/json_record.h"
#include "common/text/value_type.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

// Returns the engine type of a scan's column.
duckdb::LogicalType ScanTypeOf(const types::Type& type, const CodecContext& context);

class ColumnReader {
 public:
  // `options` and `context` must outlive the reader. If `is_inferred`, a value that would have changed the type is an error.
  ColumnReader(const types::Type& type, const duckdb::LogicalType& engine_type, const files::FileOptions& options,
               const CodecContext& context, bool is_inferred);

  // These write one row of a flat vector.
  Status ReadField(const text::CsvField& field, const text::CsvLayout& layout, text::Spelling spelling, const ValueOut& out);
  Status ReadJson(const text::JsonText& value, const ValueOut& out);

 private:
  Status ReadText(std::string_view value, text::Spelling spelling, const ValueOut& out);
  bool ReadShortNumber(std::string_view value, text::DecimalMark mark, const ValueOut& out) const;
  bool ReadIsoDate(std::string_view value, const ValueOut& out) const;
  Result<std::string_view> Respell(std::string_view value, text::Spelling spelling);
  Status Input(std::string_view value, const ValueOut& out);
  Status Cast(const duckdb::Value& value, const ValueOut& out) const;
  Status ReadDelimited(std::string_view value, size_t level, const text::CsvLayout& layout, text::Spelling spelling,
                       const ValueOut& out);
  Status ReadJsonStruct(const std::vector<text::JsonMember>& members, const ValueOut& out);
  Status ReadJsonParts(const text::JsonText& value, const ValueOut& out);
  // In lenient mode, this turns an error into NULL.
  Status Finish(Status read, const ValueOut& out);
  // Makes the row a list or map of `count` entries, and returns the index of the first one in the child vector.
  size_t AppendListEntries(const ValueOut& out, size_t count);

  const files::FileOptions& options_;
  const CodecContext& context_;
  const types::Type type_;
  const duckdb::LogicalType engine_type_;
  const text::ValueKind kind_;
  const bool is_inferred_;
  // This is kText unless values are checked against an inferred type.
  const text::ValueType inferred_type_;
  // For a nested type, the codec is made when a value in its text form first needs it.
  std::unique_ptr<Codec> codec_;
  bool needs_cast_ = false;
  // The element of an array, the fields of a struct, or the key and the value of a map.
  std::vector<ColumnReader> parts_;
  std::vector<text::DeclaredColumn> field_names_;
  // The entries of the value that is being read.
  duckdb::list_entry_t open_entries_{0, 0};
  std::string unescaped_, respelled_;
};

}  // namespace tusk::sql::engine
