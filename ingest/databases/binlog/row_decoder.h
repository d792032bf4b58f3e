// Turns the row images of one table map into the values that a copy of the table would have.
//
// Each value is first written as the server's SELECT writes it, and then passes the same conversion as the copy's values
// (drivers/mysql_values.h).
// Errors: kFailedPrecondition, with the column and the key, for a value that cannot be read. Those of the catalog.
// Thread: one.
#pragma once

#include <memory>

#include "ingest/databases/binlog/row_image.h"
#include "ingest/databases/binlog/transcoder.h"
#include "ingest/databases/drivers/mysql_values.h"

namespace tusk::databases::binlog {

// Maps a collation to its transcoder. The decoders of all tables share these.
using Transcoders = std::map<uint32_t, Transcoder>;

// The values of one row, with the memory that they point into.
struct DecodedRow {
  struct Buffers {
    std::string formatted, transcoded, converted;
  };
  std::vector<capture::Value> values;
  std::vector<Buffers> buffers;
  // This counts the dates that became NULL.
  size_t zero_dates = 0;
};

class RowDecoder {
 public:
  // Returns null if the log lacks a described column or has it with another type. Columns that only the log has are hidden ones,
  // such as the hash of a long unique key.
  static Result<std::unique_ptr<RowDecoder>> Make(const capture::TableName& name, const TableDescription& description,
                                                  std::span<const LoggedColumn> logged, Catalog& catalog,
                                                  Transcoders& transcoders);
  RowDecoder(capture::SourceTable table, Catalog& catalog) : table_(std::move(table)), catalog_(catalog) {}

  // With `only_key`, the other values are NULL, unless the table has no key.
  Status Decode(const RowImage& image, bool only_key, DecodedRow& row);

  const capture::SourceTable& table() const { return table_; }

 private:
  struct ColumnPlan {
    size_t logged_index = 0;
    LoggedColumn logged;
    MysqlConversion conversion = MysqlConversion::kNone;
    bool is_key = false, is_uuid = false;
    Transcoder* transcoder = nullptr;
    // If these are set, the server writes the value: they stand before and after its bytes in an expression.
    std::string before, after;
  };

  Status DecodeValue(const ColumnPlan& plan, std::string_view stored, DecodedRow::Buffers& buffers, capture::Value& value);
  std::string DescribeKey(const RowImage& image);

  capture::SourceTable table_;
  Catalog& catalog_;
  std::vector<ColumnPlan> plans_;
};

// Describes the table as it was when the log had these columns, if they are those of the copy. The catalog may be ahead.
std::optional<TableDescription> DescribeLoggedTable(const capture::SourceTable& copy, std::span<const LoggedColumn> logged);

}  // namespace tusk::databases::binlog
