// Splits the text of a JSON Lines or CSV file into rows as it arrives, and returns each row as a JSON object.
//
// Invariants: the rows do not depend on the pieces in which it comes: a load that goes on counts on finding the same ones again.
// Errors:     kInvalidArgument: about `line()`, or about the file if that is 0. No row follows.
// Thread:     one.
#pragma once

#include "ingest/load/csv_mapping.h"

namespace tusk::sql::load {

class RowSplitter {
 public:
  // The first `sniff_bytes` tell the format, and how CSV is written.
  RowSplitter(std::vector<StreamColumn> table, ReadOptions options, size_t sniff_bytes = text::kSampleBytes)
      : table_(std::move(table)), options_(std::move(options)), sniff_bytes_(sniff_bytes) {}

  void Append(std::string_view text, bool last);  // UTF-8
  // Good until the next call. Nothing: it needs more text, or all are taken.
  Result<std::optional<std::string_view>> Next();
  uint64_t line() const { return line_; }  // where that row begins, from 1

 private:
  Status Sniff();
  // These take a row, also an empty one; false: it is not whole yet.
  Result<bool> TakeLine(std::string_view* row);
  Result<bool> TakeCsvRow(std::string_view* row);
  void Pass(size_t bytes);
  std::string_view rest() const { return std::string_view(text_).substr(at_); }

  const std::vector<StreamColumn> table_;
  const ReadOptions options_;
  const size_t sniff_bytes_;
  std::string text_, json_;
  size_t at_ = 0;
  bool is_whole_ = false, is_sniffed_ = false;
  std::optional<CsvMapping> csv_;
  text::CsvRecord cells_;
  uint64_t line_ = 0, next_line_ = 1;
};

}  // namespace tusk::sql::load
