// Maps the fields of a CSV file to the columns of a table, and converts its records to JSON objects.
//
// The header is the record that names the table's columns. Only values for numeric and date columns are rewritten; text stays as it is.
// Errors: kInvalidArgument, with the option that helps.
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/text/csv_layout.h"
#include "common/text/value_format.h"
#include "ingest/client/ingest_client.h"
#include "ingest/load/load_options.h"

namespace tusk::sql::load {

struct CsvMapping {
  struct Column {
    std::string key{};  // of JSON, with quotes and colon; empty: the table has no such column
    StreamColumn::Kind kind = StreamColumn::Kind::kText;
    text::Spelling spelling{};
  };
  text::CsvLayout layout{};
  std::vector<Column> columns{};
  bool ignores_unknown_fields = false;
};

// `text` ends with a line, or with the file.
Result<CsvMapping> MapCsvToTable(std::string_view text, const std::vector<StreamColumn>& table, const ReadOptions& options);

// An empty cell is NULL, unless it is a text in quotes.
Status AppendAsJson(const CsvMapping& mapping, const text::CsvRecord& row, std::string* out);

}  // namespace tusk::sql::load
