#include "ingest/collect/record_splitter.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "common/text/csv_dialect.h"
#include "common/text/csv_layout.h"
#include "common/text/encoding.h"
#include "common/text/utf16.h"

namespace tusk::collect {
namespace {

constexpr size_t kLongestColumnName = 200;
// This limit keeps one stray quote from swallowing the rest of a file.
constexpr std::ptrdiff_t kMaxLinesPerRow = 1000;
// It is saved in the same number as the separator.
constexpr uint64_t kTrimsSpacesBit = 0x100;
constexpr char kTitle[] = "a title above the header, or a file of one column, which needs `columns`";

std::string_view WithoutLineEnd(std::string_view line) {
  while (line.ends_with('\n') || line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::string_view Trimmed(std::string_view line) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t'; };
  // Hardly any line has something to trim, and Trim calls memchr for each end.
  return line.empty() || is_blank(line.front()) || is_blank(line.back()) ? text::Trim(line, " \t") : line;
}

// Offsets and records must not depend on whether the LF after a CR has been written yet, so only LF ends a row.
text::CsvDialect DialectWith(char delimiter) {
  return {.delimiter = delimiter, .cr_ends_record = false, .quote = delimiter == text::kHiveDelimiter ? '\0' : '"'};
}

// A file that still grows may have only one line, so the first line alone decides.
text::CsvDialect SniffFirstLine(std::string_view row) {
  const auto sniffed = text::SniffCsv(row.substr(0, row.find('\n')), /*is_truncated=*/true);
  return DialectWith(sniffed ? sniffed->dialect.delimiter : ',');
}

// Leaves out the NULL fields at the end of the row. A row without any value has no fields.
Result<text::CsvRecord> SplitRow(std::string_view row, const text::CsvDialect& dialect) {
  text::CsvRecord record;
  record.reserve(16);
  const text::CsvParse parse = text::ParseCsvRecord(row, dialect, &record);
  if (!parse.ok()) return InvalidArgument(parse.error());
  if (parse.bytes < row.size()) return InvalidArgument("the message has several rows; send each row as a message of its own");
  if (text::CountFilledFields(record) == 0) record.clear();
  while (!record.empty() && record.back().IsMissing() && dialect.quote != 0) record.pop_back();
  return record;
}

bool IsHeaderAgain(const text::CsvRecord& record, const std::vector<std::string>& columns) {
  return std::ranges::equal(record, columns, {}, [](const text::CsvField& field) { return Trimmed(field.text); });
}

// Zeros stand where a file was truncated under a writer that keeps its offset, and where a machine lost its power.
size_t FillerBytes(std::string_view text) {
  size_t filler = 0;
  while (true) {
    filler = std::min(text.find_first_not_of('\0', filler), text.size());
    if (!text.substr(filler).starts_with(text::kUtf8ByteOrderMark)) return filler;
    filler += text::kUtf8ByteOrderMark.size();
  }
}

// Of a line that is too long: as much as a record may have, without half a letter.
size_t PieceBytes(std::string_view text) {
  size_t size = kMaxRecordBytes;
  while (size > kMaxRecordBytes - 3 && (text[size] & 0xc0) == 0x80) --size;
  return size;
}

void AppendUnparsed(std::string_view text, std::string_view why, Batch* batch) {
  JsonWriter(&batch->lines).Object("unparsed", text, "error", why);
  ++batch->unparsed;
}

// Almost any line with a comma parses as a row, but a header neither begins with a number nor has a time of day in it.
bool BeginsWithHeader(std::string_view text) {
  const std::string_view line = text.substr(FillerBytes(text));
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const std::string_view first_line = line.substr(0, line.find('\n'));
  for (size_t at = 1; at + 1 < first_line.size(); ++at) {
    if (first_line[at] == ':' && is_digit(first_line[at - 1]) && is_digit(first_line[at + 1])) return false;
  }
  return !first_line.empty() && !is_digit(first_line[0]);
}

Status DecodeRecord(std::string_view record, const std::string& encoding, std::string* out) {
  TUSK_ASSIGN(text::TextDecoder decoder, text::TextDecoder::Make(encoding));
  return decoder.Decode(record, /*last=*/true, out);
}

void EndRecord(Batch* batch) {
  batch->lines += '\n';
  ++batch->records;
}

}  // namespace

size_t RecordSplitter::Cut(std::string_view text, bool is_end, Batch* batch, bool is_quiet) {
  std::string_view rest = text;
  while (!batch->full()) {
    if (!in_long_line_) rest.remove_prefix(FillerBytes(rest));
    const size_t size = RecordBytes(rest, is_end, is_quiet);
    if (size == 0 && rest.size() <= kMaxRecordBytes) break;
    const std::string_view record = rest.substr(0, size > 0 ? size : PieceBytes(rest));
    size == 0 || in_long_line_ ? AddPiece(record, batch) : Add(record, batch);
    in_long_line_ = size == 0;
    rest.remove_prefix(record.size());
  }
  return text.size() - rest.size();
}

size_t RecordSplitter::CutFirst(std::string_view text, bool is_quiet, Batch* batch) {
  const size_t size = RecordBytes(text, /*is_end=*/false, is_quiet);
  if (size > 0) Add(text.substr(0, size), batch);
  return size;
}

size_t RecordSplitter::RecordBytes(std::string_view text, bool is_end, bool is_quiet) const {
  const bool is_too_long = text.size() > kMaxRecordBytes;
  text = text.substr(0, kMaxRecordBytes + 1);
  const size_t line = text.find('\n');
  if (line == text.npos) return is_end && !is_too_long ? text.size() : 0;
  if (JoinsLines(format_) && !in_long_line_) return JoinedRecordBytes(format_, starts_, text, is_end || is_quiet || is_too_long);
  if (format_ != Format::kCsv || in_long_line_) return line + 1;
  if (text.substr(0, line).find('"') == text.npos) return line + 1;
  text::CsvRecord fields;
  const text::CsvParse parse = text::ParseCsvRecord(text, DialectOf(text), &fields);
  // A malformed row extends to the end of the line on which the error is.
  const bool is_unclosed = parse.end == text::CsvEnd::kUnclosedQuote;
  const size_t end = is_unclosed ? text.npos : text.find('\n', parse.bytes - 1);
  if (end != line && std::ranges::count(text.substr(0, end), '\n') >= kMaxLinesPerRow) return line + 1;
  if (end != text.npos) return end + 1;
  if (is_too_long) return line + 1;
  if (!is_end) return 0;
  return is_unclosed ? line + 1 : text.size();
}

text::CsvDialect RecordSplitter::DialectOf(std::string_view row) const {
  return separator_ != 0 ? DialectWith(separator_) : SniffFirstLine(row);
}

void RecordSplitter::AddPiece(std::string_view piece, Batch* batch) const {
  if (piece.ends_with('\n')) piece.remove_suffix(1);
  const size_t before = batch->lines.size();
  format_ == Format::kLines ? void(batch->lines += piece)
                            : AppendUnparsed(text::RepairUtf8(piece), "a part of a line of over 1 MiB", batch);
  AddFields(before, batch);
  EndRecord(batch);
}

void RecordSplitter::AddFields(size_t record_begin, Batch* batch) const {
  if (added_fields_.empty() || format_ == Format::kLines) return;
  const size_t inside = batch->lines.find('{', record_begin) + 1;
  const bool is_empty = batch->lines[batch->lines.find_first_not_of(" \t\r", inside)] == '}';
  batch->lines.insert(inside, is_empty ? added_fields_ : added_fields_ + ",");
}

void RecordSplitter::Add(std::string_view record, Batch* batch) {
  std::string decoded;
  if (!batch->encoding.empty() && !IsUtf8(record)) {
    const Status converted = DecodeRecord(record, batch->encoding, &decoded);
    if (converted.ok()) {
      record = decoded;
    } else if (format_ != Format::kLines) {
      AppendUnparsed(text::RepairUtf8(WithoutLineEnd(record)), "the line is not " + batch->encoding, batch);
      AddFields(batch->lines.rfind('\n') + 1, batch);
      return EndRecord(batch);
    }
  }
  if (format_ == Format::kLines) {
    // A table stores text, whereas a file gets the bytes.
    batch->has_assumed_latin |= batch->marks_csv_rows && !IsUtf8(record);
    batch->lines += record.substr(0, record.size() - record.ends_with('\n'));
    return EndRecord(batch);
  }
  record = WithoutLineEnd(record);
  if (Trimmed(record).empty()) return;
  const std::string_view raw = record;
  std::string recoded;
  if (!IsUtf8(record)) record = recoded = text::RepairUtf8(record);
  batch->has_assumed_latin |= !recoded.empty() && (format_ != Format::kCri || raw.find('\n') == raw.npos);
  const size_t before = batch->lines.size();
  // A container runtime splits long lines by bytes, also within a character, so its parts are joined before they are repaired.
  if (const Status converted = Convert(format_ == Format::kCri ? raw : record, &batch->lines); !converted.ok()) {
    AppendUnparsed(record, converted.message(), batch);
  } else if (batch->marks_csv_rows && format_ == Format::kCsv && batch->lines.size() > before) {
    batch->lines += separator_ == ';' ? kSemicolonRowMark : kCsvRowMark;
  }
  // Only JSON, which is sent as it came, can have line ends in it: between its values, where they mean nothing.
  for (size_t at = before; (at = batch->lines.find('\n', at)) != std::string::npos;) batch->lines[at] = ' ';
  if (batch->lines.size() == before) return;
  AddFields(before, batch);
  EndRecord(batch);
}

Status RecordSplitter::Convert(std::string_view record, std::string* out) {
  switch (format_) {
    case Format::kJson: return ConvertJson(Trimmed(record), out);
    case Format::kLogfmt: return ConvertLogfmt(record, out);
    case Format::kAccessLog: return ConvertAccessLog(Trimmed(record), out);
    case Format::kSyslog: return ConvertSyslog(record, out);
    case Format::kCsv: return ConvertRow(record, out);
    case Format::kMultiline:
    case Format::kCri:
    case Format::kDocker: return ConvertJoined(format_, record, out);
    case Format::kLines: break;
  }
  return Internal("lines are not converted");
}

// The header and empty rows become no record.
Status RecordSplitter::ConvertRow(std::string_view row, std::string* out) {
  if (has_old_columns_ && IsNewHeader(row)) {
    columns_.clear();
    separator_ = 0;
    has_old_columns_ = false;
  }
  if (const auto declared = text::ParseSepLine(row); declared && columns_.empty() && declared->sep_line_bytes == row.size()) {
    separator_ = declared->dialect.delimiter;
    return OkStatus();
  }
  if (columns_.empty() && row.find('\r') != row.npos && row.find('\n') == row.npos)
    return InvalidArgument("lines end with CR alone; save the file with LF or CRLF");
  const text::CsvDialect dialect = DialectOf(row);
  auto fields = SplitRow(row, dialect);
  if (!fields.ok()) return fields.status();
  while (fields->size() > columns_.size() && Trimmed(fields->back().text).empty()) fields->pop_back();
  if (fields->empty()) return OkStatus();
  if (fields->size() > kMaxFields) return InvalidArgument("more than " + std::to_string(kMaxFields) + " fields");
  if (columns_.empty()) {
    if (fields->size() < 2) return InvalidArgument(kTitle);
    if (std::ranges::any_of(*fields, [](const text::CsvField& field) { return field.text.size() > kLongestColumnName; })) {
      return InvalidArgument("no header: a field has over " + std::to_string(kLongestColumnName) + " bytes; name the `columns`");
    }
    trims_spaces_ = text::HasSpaceAfterDelimiters(*fields);
    for (const text::CsvField& quoted : *fields) {
      const std::string field = quoted.Unescaped();
      AddUniqueName(Trimmed(field).empty() ? "column" + std::to_string(columns_.size() + 1) : Trimmed(field), &columns_);
    }
    separator_ = dialect.delimiter;
    return OkStatus();
  }
  if (fields->size() > 1) {
    separator_ = dialect.delimiter;
    has_old_columns_ = false;
  }
  if (has_old_columns_) return InvalidArgument(kTitle);
  if (IsHeaderAgain(*fields, columns_)) return OkStatus();  // of a program that was started again
  if (fields->size() > columns_.size()) {
    return InvalidArgument(std::to_string(fields->size()) + " fields for " + std::to_string(columns_.size()) + " columns");
  }
  const size_t present = fields->size();
  fields->resize(columns_.size());
  JsonWriter(out).Object([&](JsonWriter& json) {
    for (size_t i = 0; i < columns_.size(); ++i) {
      text::CsvField& field = (*fields)[i];
      if (trims_spaces_ && !field.quoted) field.text = text::TrimSpaces(field.text);
      const std::string value = field.Unescaped();
      const bool is_null = i >= present || (dialect.quote == 0 ? value == text::kHiveNull : field.IsMissing());
      json.Add(columns_[i], is_null ? JsonValue(kJsonNull) : JsonValue(value));
    }
  });
  return OkStatus();
}

bool RecordSplitter::IsNewHeader(std::string_view row) const {
  const auto fields = SplitRow(row, SniffFirstLine(row));
  if (row.starts_with("sep=")) return true;
  return fields.ok() && std::ranges::any_of(*fields, [this](const text::CsvField& field) {
           return std::ranges::count(columns_, Trimmed(field.Unescaped())) > 0;
         });
}

RecordSplitter RecordSplitter::Successor() const {
  RecordSplitter next(format_, columns_);
  next.separator_ = columns_.empty() ? 0 : separator_;
  next.trims_spaces_ = trims_spaces_;
  next.has_old_columns_ = !columns_.empty();
  return next;
}

void RecordSplitter::Save(ByteWriter& out) const {
  out.Number(in_long_line_);
  out.Number(has_old_columns_);
  out.Number(static_cast<unsigned char>(separator_) | (trims_spaces_ ? kTrimsSpacesBit : 0));
  out.Number(columns_.size());
  for (const std::string& column : columns_) out.Text(column);
}

void RecordSplitter::Load(ByteReader& in) {
  in_long_line_ = in.Number() != 0;
  has_old_columns_ = in.Number() != 0;
  const uint64_t dialect = in.Number();
  separator_ = static_cast<char>(dialect);
  trims_spaces_ = (dialect & kTrimsSpacesBit) != 0;
  columns_.clear();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) columns_.emplace_back(in.Text());
}

Format GuessFormat(std::string_view text) {
  // CSV is last: many lines of prose have a comma.
  for (const Format format :
       {Format::kDocker, Format::kCri, Format::kJson, Format::kAccessLog, Format::kSyslog, Format::kLogfmt, Format::kCsv}) {
    if (format == Format::kCsv && !BeginsWithHeader(text)) continue;
    Batch batch;
    RecordSplitter(format).Cut(text, true, &batch);
    if (2 * batch.unparsed < batch.records) return format;
  }
  return Format::kLines;
}

}  // namespace tusk::collect
