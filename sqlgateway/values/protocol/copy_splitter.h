// Cuts the data of COPY FROM, which arrives in pieces, into blocks of whole records. Blocks can then be parsed in parallel.
//
// Source: PostgreSQL 15, COPY, "File Formats".
// Errors: 22P04, and 54000 for a record of more than a gigabyte.
// Thread: one.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/protocol/copy_format.h"

namespace tusk::sql {

struct CopyBlock {
  // A line without its line break, or the fields of a binary tuple.
  struct Record {
    size_t begin = 0, size = 0;
    // The number of the line on which the record ends, or of the tuple, from 1.
    uint64_t line = 0;
  };

  std::string_view Text(const Record& record) const { return std::string_view(bytes).substr(record.begin, record.size); }

  std::string bytes{};
  std::vector<Record> records{};
};

class CopySplitter {
 public:
  explicit CopySplitter(const CopyFormat& format);

  // Adds the next piece. An empty piece is the end of the input.
  Status Feed(std::string_view piece);
  // Removes and returns the records that are complete. A header line is the first record.
  CopyBlock TakeBlock();

  // The bytes of the records that TakeBlock would return.
  size_t complete_bytes() const { return record_begin_; }
  bool has_records() const { return !block_.records.empty(); }
  // The number of the line or tuple that is being read.
  uint64_t line() const { return line_; }

 private:
  Status SplitLines();
  // Each of these handles the byte at scanned_, and returns false if it cannot do so before more input has arrived.
  Result<bool> ScanLineBreak();
  Result<bool> ScanBackslash();
  bool ScanQuoted();
  Status SplitTuples();
  Result<bool> ScanBinaryHeader();
  Result<bool> ScanTuple();

  std::string_view Unscanned() const { return std::string_view(block_.bytes).substr(scanned_); }
  bool Awaits(size_t bytes) const { return !input_ended_ && Unscanned().size() < bytes; }
  void AddRecord(size_t skipped_before, size_t skipped_after);

  const CopyFormat::Kind kind_;
  const char quote_, escape_;
  const size_t columns_;
  std::array<bool, 256> is_special_{};
  CopyBlock block_;
  // Offsets in block_.bytes.
  size_t record_begin_ = 0, scanned_ = 0;
  uint64_t line_ = 1;
  // How the first line ended. All other lines must end in the same way.
  std::string_view line_break_;
  bool is_quoted_ = false;
  bool has_binary_header_ = false;
  // The fields of the current tuple that have not been scanned.
  size_t fields_left_ = 0;
  bool input_ended_ = false, saw_end_marker_ = false;
};

}  // namespace tusk::sql
