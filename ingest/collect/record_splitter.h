// Splits the text of one file or pipe into records, and converts each record to the line that is sent.
//
// Invariants: the lines do not depend on the pieces in which the text comes. Nothing that a person wrote is left out: what is not of
//             the format becomes {"unparsed": TEXT, "error": WHY}, and a line beyond kMaxRecordBytes several such records.
// Thread:     one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "common/text/csv_record.h"
#include "ingest/collect/format.h"
#include "ingest/collect/joined_lines.h"

namespace tusk::collect {

inline constexpr size_t kMaxRecordBytes = 1 << 20;
inline constexpr size_t kEnoughToSplit = 2 * kMaxRecordBytes;  // of so much text a splitter always takes some

// In the spool of a flow into a table, one of these ends each record from CSV. The second says that its file has semicolons, between
// which 1.500 may mean 1500.
inline constexpr char kCsvRowMark = ' ', kSemicolonRowMark = '\t';

// Records that become durable together.
struct Batch {
  static constexpr size_t kFullBytes = 8 << 20;
  std::string lines;
  uint64_t records = 0;
  uint64_t unparsed = 0;  // of those
  bool marks_csv_rows = false;
  // If this is not empty, it is the encoding of all records that are not valid UTF-8.
  std::string encoding{};
  // Whether a record has been read as Windows-1252 for want of an encoding. Clear keeps this.
  bool has_assumed_latin = false;
  bool full() const { return lines.size() >= kFullBytes; }
  void Clear() { lines.clear(), records = unparsed = 0; }
};

class RecordSplitter {
 public:
  // `columns`: of CSV that has no header.
  explicit RecordSplitter(Format format, std::vector<std::string> columns = {}) : format_(format), columns_(std::move(columns)) {}

  // Takes whole records from the front of `text` until the batch is full, and answers how many bytes they had. `is_end`: no more
  // will come, so the last needs no line end.
  // `is_quiet`: a record of several lines waits for no further line.
  size_t Cut(std::string_view text, bool is_end, Batch* batch, bool is_quiet = false);
  // The same for only the first record. Returns 0 if that may still grow.
  size_t CutFirst(std::string_view text, bool is_quiet, Batch* batch);
  void set_record_start(StartsRecord starts) { starts_ = std::move(starts); }
  // Each record that is an object gets these members, which are JSON text without braces.
  void set_added_fields(std::string members) { added_fields_ = std::move(members); }
  // One record, whatever line ends it has inside.
  void Add(std::string_view record, Batch* batch);

  // For a file that follows this one: it has the same columns, unless its first row names one of them, and so is a header.
  RecordSplitter Successor() const;

  // What it has learnt of the text so far, for a splitter that goes on there.
  void Save(ByteWriter& out) const;
  void Load(ByteReader& in);

 private:
  size_t RecordBytes(std::string_view text, bool is_end, bool is_quiet) const;  // with its line end; 0: it is not whole yet
  text::CsvDialect DialectOf(std::string_view row) const;
  bool IsNewHeader(std::string_view row) const;
  void AddPiece(std::string_view piece, Batch* batch) const;
  void AddFields(size_t record_begin, Batch* batch) const;
  Status Convert(std::string_view record, std::string* out);
  Status ConvertRow(std::string_view row, std::string* out);

  Format format_;
  std::vector<std::string> columns_;
  StartsRecord starts_;
  std::string added_fields_;
  char separator_ = 0;         // 0: not known yet
  bool trims_spaces_ = false;  // The header has a space after each separator.
  bool in_long_line_ = false;
  bool has_old_columns_ = false;  // of the file before, and no row yet
};

// The format of which most lines of this text are.
Format GuessFormat(std::string_view text);

}  // namespace tusk::collect
