#include "ingest/collect/record_cutter.h"

#include <algorithm>

#include "common/base/utf8.h"
#include "ingest/collect/csv_row.h"

namespace tusk::collect {
namespace {

constexpr size_t kLongestColumnName = 200;
constexpr char kTitle[] = "a title above the header, or a file of one column, which needs `columns`";

std::string_view WithoutLineEnd(std::string_view line) {
  while (line.ends_with('\n') || line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::string_view Trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

// Zeros stand where a file was truncated under a writer that keeps its offset, and where a machine lost its power.
size_t FillerBytes(std::string_view text) {
  size_t filler = 0;
  while (true) {
    filler = std::min(text.find_first_not_of('\0', filler), text.size());
    if (!text.substr(filler).starts_with(kByteOrderMark)) return filler;
    filler += kByteOrderMark.size();
  }
}

// Of a line that is too long: as much as a record may have, without half a letter.
size_t PieceBytes(std::string_view text) {
  size_t size = kMostRecordBytes;
  while (size > kMostRecordBytes - 3 && (text[size] & 0xc0) == 0x80) --size;
  return size;
}

void AppendUnparsed(std::string_view text, std::string_view why, Batch* batch) {
  JsonWriter(&batch->lines).Object("unparsed", text, "error", why);
  ++batch->unparsed;
}

void EndRecord(Batch* batch) {
  batch->lines += '\n';
  ++batch->records;
}

}  // namespace

size_t RecordCutter::Cut(std::string_view text, bool is_end, Batch* batch) {
  std::string_view rest = text;
  while (!batch->full()) {
    if (!in_long_line_) rest.remove_prefix(FillerBytes(rest));
    const size_t size = RecordBytes(rest, is_end);
    if (size == 0 && rest.size() <= kMostRecordBytes) break;
    const std::string_view record = rest.substr(0, size > 0 ? size : PieceBytes(rest));
    size == 0 || in_long_line_ ? AddPiece(record, batch) : Add(record, batch);
    in_long_line_ = size == 0;
    rest.remove_prefix(record.size());
  }
  return text.size() - rest.size();
}

size_t RecordCutter::RecordBytes(std::string_view text, bool is_end) const {
  const bool is_too_long = text.size() > kMostRecordBytes;
  text = text.substr(0, kMostRecordBytes + 1);
  const size_t line = text.find('\n');
  if (line == text.npos) return is_end && !is_too_long ? text.size() : 0;
  if (format_ != Format::kCsv || in_long_line_) return line + 1;
  const char separator = SeparatorOf(text);
  const CsvEnd row = FindRowEnd(text, separator);
  if (row.kind == CsvEnd::Kind::kFound) return row.at + 1;
  if (row.kind == CsvEnd::Kind::kStrayQuote || is_too_long) return line + 1;
  if (!is_end) return 0;
  return SplitRow(text, separator) ? text.size() : line + 1;
}

char RecordCutter::SeparatorOf(std::string_view row) const {
  return separator_ != 0 ? separator_ : GuessSeparator(row.substr(0, row.find('\n')));
}

void RecordCutter::AddPiece(std::string_view piece, Batch* batch) const {
  if (piece.ends_with('\n')) piece.remove_suffix(1);
  format_ == Format::kLines ? void(batch->lines += piece)
                            : AppendUnparsed(AsUtf8(piece), "a part of a line of over 1 MiB", batch);
  EndRecord(batch);
}

void RecordCutter::Add(std::string_view record, Batch* batch) {
  if (format_ == Format::kLines) {
    batch->lines += record.substr(0, record.size() - record.ends_with('\n'));
    return EndRecord(batch);
  }
  record = WithoutLineEnd(record);
  if (Trimmed(record).empty()) return;
  std::string recoded;
  if (!IsUtf8(record)) record = recoded = AsUtf8(record);
  const size_t before = batch->lines.size();
  if (const Status converted = Convert(record, &batch->lines); !converted.ok())
    AppendUnparsed(record, converted.message(), batch);
  // Only JSON, which is sent as it came, can have line ends in it: between its values, where they mean nothing.
  for (size_t at = before; (at = batch->lines.find('\n', at)) != std::string::npos;) batch->lines[at] = ' ';
  if (batch->lines.size() > before) EndRecord(batch);
}

Status RecordCutter::Convert(std::string_view record, std::string* out) {
  switch (format_) {
    case Format::kJson: return ConvertJson(Trimmed(record), out);
    case Format::kLogfmt: return ConvertLogfmt(record, out);
    case Format::kAccessLog: return ConvertAccessLog(Trimmed(record), out);
    case Format::kSyslog: return ConvertSyslog(record, out);
    case Format::kCsv: return ConvertRow(record, out);
    case Format::kLines: break;
  }
  return Internal("lines are not converted");
}

// The header and empty rows become no record.
Status RecordCutter::ConvertRow(std::string_view row, std::string* out) {
  if (has_old_columns_ && IsNewHeader(row)) {
    columns_.clear();
    separator_ = 0;
    has_old_columns_ = false;
  }
  if (columns_.empty() && row.size() == 5 && row.starts_with("sep=")) {  // Excel's hint
    separator_ = row.back();
    return OkStatus();
  }
  const char separator = SeparatorOf(row);
  auto fields = SplitRow(row, separator);
  if (!fields) return InvalidArgument("a quote is not closed");
  if (fields->empty()) return OkStatus();
  if (fields->size() > kMostFields) return InvalidArgument("more than " + std::to_string(kMostFields) + " fields");
  if (columns_.empty()) {
    if (row.find('\r') != row.npos && row.find('\n') == row.npos)
      return InvalidArgument("lines end with CR alone; save the file with LF or CRLF");
    if (fields->size() < 2) return InvalidArgument(kTitle);
    if (std::ranges::max(*fields, {}, &std::string::size).size() > kLongestColumnName) {
      return InvalidArgument("no header: a field has over " + std::to_string(kLongestColumnName) + " bytes; name the `columns`");
    }
    for (const std::string& field : *fields) {
      AddUniqueName(Trimmed(field).empty() ? "column" + std::to_string(columns_.size() + 1) : Trimmed(field), &columns_);
    }
    separator_ = separator;
    return OkStatus();
  }
  if (fields->size() > 1) {
    separator_ = separator;
    has_old_columns_ = false;
  }
  if (has_old_columns_) return InvalidArgument(kTitle);
  if (*fields == columns_) return OkStatus();  // of a program that was started again
  if (fields->size() > columns_.size()) {
    return InvalidArgument(std::to_string(fields->size()) + " fields for " + std::to_string(columns_.size()) + " columns");
  }
  fields->resize(columns_.size());
  JsonWriter(out).Object([&](JsonWriter& json) {
    for (size_t i = 0; i < columns_.size(); ++i) {
      json.Add(columns_[i], (*fields)[i].empty() ? JsonValue(kJsonNull) : JsonValue((*fields)[i]));
    }
  });
  return OkStatus();
}

bool RecordCutter::IsNewHeader(std::string_view row) const {
  const auto fields = SplitRow(row, GuessSeparator(row.substr(0, row.find('\n'))));
  if (row.starts_with("sep=")) return true;
  return fields && std::ranges::any_of(
                       *fields, [this](const std::string& field) { return std::ranges::count(columns_, Trimmed(field)) > 0; });
}

RecordCutter RecordCutter::Successor() const {
  RecordCutter next(format_, columns_);
  next.separator_ = columns_.empty() ? 0 : separator_;
  next.has_old_columns_ = !columns_.empty();
  return next;
}

void RecordCutter::Save(ByteWriter& out) const {
  out.Number(in_long_line_);
  out.Number(has_old_columns_);
  out.Number(static_cast<unsigned char>(separator_));
  out.Number(columns_.size());
  for (const std::string& column : columns_) out.Text(column);
}

void RecordCutter::Load(ByteReader& in) {
  in_long_line_ = in.Number() != 0;
  has_old_columns_ = in.Number() != 0;
  separator_ = static_cast<char>(in.Number());
  columns_.clear();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) columns_.emplace_back(in.Text());
}

Format GuessFormat(std::string_view text) {
  // CSV is last: many lines of prose have a comma.
  for (const Format format : {Format::kJson, Format::kAccessLog, Format::kSyslog, Format::kLogfmt, Format::kCsv}) {
    Batch batch;
    RecordCutter(format).Cut(text, true, &batch);
    if (2 * batch.unparsed < batch.records) return format;
  }
  return Format::kLines;
}

}  // namespace tusk::collect
