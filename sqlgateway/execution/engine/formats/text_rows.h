// Turns the blocks of text files into chunks of rows.
//
// Errors: SQL errors that name the file, the line and the column.
// Thread: a ScannedFile is shared, and a TextRowReader belongs to one thread.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <duckdb/common/types/data_chunk.hpp>
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/formats/text_values.h"
#include "sqlgateway/storage/files/text_file.h"

namespace tusk::sql::engine {

// What all threads of a scan know about the table.
struct TextScanSchema {
  TextTable table;
  files::FileOptions options;
  std::vector<text::DeclaredColumn> declared;
  // The engine types of table.columns.
  std::vector<duckdb::LogicalType> types;
};

// An open file whose fields have been matched to the columns.
struct ScannedFile {
  static Result<ScannedFile> Open(std::unique_ptr<dfs::InputStream> in, const std::string& path, const TextScanSchema& schema);

  std::unique_ptr<files::TextFile> text;
  // The rest is only for CSV. The layout's width is the number of fields that a row must have.
  text::CsvLayout layout{};
  // For each column, its field and that field's spelling.
  std::vector<std::optional<size_t>> fields{};
  std::vector<text::Spelling> spellings{};
};

class TextRowReader {
 public:
  // `columns` are the indexes of the columns to read. Their values go to the vectors of rows(), in the same order.
  TextRowReader(duckdb::ClientContext& client, const TextScanSchema& schema, std::vector<size_t> columns);

  // The caller fills the block and then calls Begin. The file must outlive the reading of the block.
  files::TextBlock& block() { return block_; }
  void Begin(const ScannedFile& file);
  // Whether the block is read as Windows-1252, although no option says so.
  bool has_assumed_latin() const { return has_assumed_latin_ && !schema_.options.lenient; }

  // Reads the next rows of the block, and returns their number. It returns 0 at the end of the block.
  Result<size_t> Next();
  duckdb::DataChunk& rows() { return rows_; }

 private:
  void CheckBlockEncoding();
  void ResetRows();
  // These consume a record, and return false if it is no row.
  Result<bool> ReadCsvRow(size_t row);
  Result<bool> ReadJsonRow(size_t row);
  Status MatchJsonMembers();
  Status CheckEncoding(std::string_view record) const;
  Status WithColumnName(size_t column, const Status& error) const;
  ValueOut& Cell(size_t index, size_t row) { return cells_[index].row = row, cells_[index]; }

  const TextScanSchema& schema_;
  const CodecContext context_;
  const std::vector<size_t> columns_;
  std::vector<ColumnReader> readers_;
  duckdb::DataChunk rows_;
  std::vector<ValueOut> cells_;

  const ScannedFile* file_ = nullptr;
  files::TextBlock block_;
  // The position of the next record in the block, and that of the record that is being read.
  size_t at_ = 0, record_at_ = 0;
  bool is_valid_utf8_ = true, has_assumed_latin_ = false;
  // The error cannot be skipped, because it is unknown where the next record begins.
  bool is_fatal_ = false;
  text::CsvRecord record_;
  std::vector<text::JsonMember> members_;
  // For each column of the table, its value in the current JSON object.
  std::vector<text::JsonText> values_;
  std::string key_;
};

}  // namespace tusk::sql::engine
