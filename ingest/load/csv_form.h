// How a file of CSV is written, told from its beginning and the columns of its table, and its rows as JSON objects.
//
// COPY has only the text to go by (sqlgateway/files/sheet.h). Here the header is the row that names the table's columns, and only numbers
// for a column of numbers, and dates for one of dates, are spelt anew: a text stays as it is.
// Errors: kInvalidArgument, with the option that helps.
// Thread: pure functions.
#pragma once

#include <optional>

#include "ingest/client/ingest_client.h"
#include "ingest/load/load_options.h"
#include "sqlgateway/files/sheet_row.h"
#include "sqlgateway/files/sheet_values.h"

namespace tusk::sql::load {

struct CsvForm {
  struct Column {
    std::string key{};  // of JSON, with quotes and colon; empty: the table has no such column
    StreamColumn::Kind kind = StreamColumn::Kind::kText;
    std::optional<files::ValueForm> form{};  // nothing: each value must tell it
  };
  char separator = ',';
  size_t head_bytes = 0;  // titles and the header
  std::vector<Column> columns{};
  bool spaced = false;  // a blank follows each separator
  bool ignores_unknown_fields = false;
};

// `text` ends with a line, or with the file.
Result<CsvForm> JudgeCsv(std::string_view text, const std::vector<StreamColumn>& table, const ReadOptions& options);

// An empty cell is NULL, unless it is a text in quotes.
Status AppendAsJson(const CsvForm& form, const files::SheetRow& row, std::string* out);

}  // namespace tusk::sql::load
