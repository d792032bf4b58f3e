#include "sqlgateway/values/protocol/copy_splitter.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql {
namespace {

constexpr size_t kMaxCopyRecordBytes = size_t{1} << 30;
constexpr size_t kTupleHeaderBytes = 2;

Status BadCopyData(std::string message, std::string hint = {}) {
  return Refuse(sqlstate::kBadCopyFormat, std::move(message), std::move(hint));
}

Status StrayLineBreak(bool is_csv, bool is_return) {
  const std::string name = is_return ? "carriage return" : "newline";
  if (is_csv) return BadCopyData("unquoted " + name + " found in data", "Use quoted CSV field to represent " + name + ".");
  return BadCopyData("literal " + name + " found in data",
                     std::string("Use \"\\") + (is_return ? 'r' : 'n') + "\" to represent " + name + ".");
}

}  // namespace

CopySplitter::CopySplitter(const CopyFormat& format)
    : kind_(format.kind), quote_(format.quote), escape_(format.escape), columns_(format.columns.size()) {
  for (const char c : {'\n', '\r', '\\'}) is_special_[static_cast<uint8_t>(c)] = true;
  if (kind_ == CopyFormat::Kind::kCsv)
    is_special_[static_cast<uint8_t>(quote_)] = is_special_[static_cast<uint8_t>(escape_)] = true;
}

Status CopySplitter::Feed(std::string_view piece) {
  input_ended_ = piece.empty();
  // PostgreSQL ignores whatever follows the line "\.".
  if (saw_end_marker_ && kind_ != CopyFormat::Kind::kBinary) return OkStatus();
  block_.bytes += piece;
  TUSK_TRY(kind_ == CopyFormat::Kind::kBinary ? SplitTuples() : SplitLines());
  if (block_.bytes.size() - record_begin_ <= kMaxCopyRecordBytes) return OkStatus();
  return Refuse("54000", "a row of the COPY data is longer than 1 GB",
                "Check the format, and look for a quote that is not closed.");
}

CopyBlock CopySplitter::TakeBlock() {
  CopyBlock rest;
  rest.bytes.reserve(record_begin_ + record_begin_ / 4);
  rest.records.reserve(block_.records.size() + block_.records.size() / 4);
  rest.bytes.append(block_.bytes, record_begin_);
  scanned_ -= std::exchange(record_begin_, 0);
  return std::exchange(block_, std::move(rest));
}

void CopySplitter::AddRecord(size_t skipped_before, size_t skipped_after) {
  block_.records.push_back({record_begin_ + skipped_before, scanned_ - record_begin_ - skipped_before, line_++});
  record_begin_ = scanned_ += skipped_after;
}

Status CopySplitter::SplitLines() {
  const bool is_csv = kind_ == CopyFormat::Kind::kCsv;
  const std::string_view bytes = block_.bytes;
  while (!saw_end_marker_) {
    size_t at = scanned_;
    while (at < bytes.size() && !is_special_[static_cast<uint8_t>(bytes[at])]) ++at;
    scanned_ = at;
    if (at == bytes.size()) break;
    if (is_quoted_) {
      if (!ScanQuoted()) return OkStatus();
    } else if (is_csv && bytes[at] == quote_) {
      is_quoted_ = true;
      ++scanned_;
    } else if (bytes[at] == '\n' || bytes[at] == '\r' || (bytes[at] == '\\' && (!is_csv || at == record_begin_))) {
      TUSK_ASSIGN(const bool is_scanned, bytes[at] == '\\' ? ScanBackslash() : ScanLineBreak());
      if (!is_scanned) return OkStatus();
    } else {
      ++scanned_;
    }
  }
  if (!input_ended_ || saw_end_marker_) return OkStatus();
  if (is_quoted_) return BadCopyData("unterminated CSV quoted field");
  if (scanned_ > record_begin_) AddRecord(0, 0);
  return OkStatus();
}

bool CopySplitter::ScanQuoted() {
  const std::string_view rest = Unscanned();
  if (rest[0] == escape_ && escape_ != quote_) {
    if (Awaits(2)) return false;
    if (rest.size() > 1 && (rest[1] == quote_ || rest[1] == escape_)) ++scanned_;
  } else if (rest[0] == quote_) {
    is_quoted_ = false;
  } else if (rest[0] == (line_break_ == "\r" ? '\r' : '\n')) {
    ++line_;
  }
  ++scanned_;
  return true;
}

Result<bool> CopySplitter::ScanLineBreak() {
  const std::string_view rest = Unscanned();
  if (rest[0] == '\r' && Awaits(2)) return false;
  if (line_break_.empty()) line_break_ = rest[0] == '\n' ? "\n" : rest.starts_with("\r\n") ? "\r\n" : "\r";
  if (!rest.starts_with(line_break_)) return StrayLineBreak(kind_ == CopyFormat::Kind::kCsv, rest[0] == '\r');
  AddRecord(0, line_break_.size());
  return true;
}

Result<bool> CopySplitter::ScanBackslash() {
  if (Awaits(3)) return false;
  const std::string_view rest = Unscanned();
  const bool is_marker = rest.starts_with("\\."), ends_line = rest.size() > 2 && (rest[2] == '\n' || rest[2] == '\r');
  if (kind_ == CopyFormat::Kind::kCsv) {
    saw_end_marker_ = is_marker && ends_line;
    ++scanned_;
  } else if (!is_marker) {
    scanned_ += rest.size() > 1 ? 2 : 1;
  } else if (scanned_ == record_begin_ && (ends_line || rest.size() == 2)) {
    saw_end_marker_ = true;
  } else {
    return BadCopyData("end-of-copy marker corrupt",
                       "\"\\.\" must be alone on its line. Write a backslash in a value as \"\\\\\".");
  }
  return true;
}

Status CopySplitter::SplitTuples() {
  while (!saw_end_marker_) {
    TUSK_ASSIGN(const bool is_scanned, has_binary_header_ ? ScanTuple() : ScanBinaryHeader());
    if (!is_scanned) break;
  }
  if (saw_end_marker_) return Unscanned().empty() ? OkStatus() : BadCopyData("received copy data after EOF marker");
  if (!input_ended_) return OkStatus();
  if (!has_binary_header_) return BadCopyData("invalid COPY file header (it is cut off)");
  return block_.bytes.size() == record_begin_ ? OkStatus() : BadCopyData("unexpected EOF in COPY data");
}

Result<bool> CopySplitter::ScanBinaryHeader() {
  std::string_view rest = Unscanned();
  if (Awaits(kBinaryCopySignature.size())) return false;
  if (!rest.starts_with(kBinaryCopySignature)) return BadCopyData("COPY file signature not recognized");
  rest.remove_prefix(kBinaryCopySignature.size());
  int32_t flags = 0, extension_bytes = 0;
  if (!TakeInt32(&rest, &flags) || !TakeInt32(&rest, &extension_bytes)) return false;
  if ((flags & 1 << 16) != 0) return BadCopyData("invalid COPY file header (WITH OIDS)");
  if (flags >> 16 != 0) return BadCopyData("unrecognized critical flags in COPY file header");
  if (extension_bytes < 0) return BadCopyData("invalid COPY file header (wrong length)");
  if (rest.size() < static_cast<size_t>(extension_bytes)) return false;
  record_begin_ = scanned_ = block_.bytes.size() - rest.size() + static_cast<size_t>(extension_bytes);
  has_binary_header_ = true;
  return true;
}

Result<bool> CopySplitter::ScanTuple() {
  if (scanned_ == record_begin_) {
    const std::string_view rest = Unscanned();
    if (rest.size() < kTupleHeaderBytes) return false;
    const auto count = static_cast<int16_t>(static_cast<uint8_t>(rest[0]) << 8 | static_cast<uint8_t>(rest[1]));
    scanned_ += kTupleHeaderBytes;
    saw_end_marker_ = count == -1;
    if (saw_end_marker_) return true;
    if (static_cast<size_t>(count) != columns_)
      return BadCopyData("row field count is " + std::to_string(count) + ", expected " + std::to_string(columns_));
    fields_left_ = columns_;
  }
  for (; fields_left_ > 0; --fields_left_) {
    std::string_view rest = Unscanned();
    int32_t length = 0;
    if (!TakeInt32(&rest, &length)) return false;
    if (length < -1) return BadCopyData("invalid field size");
    const size_t size = length < 0 ? 0 : static_cast<size_t>(length);
    if (rest.size() < size) return false;
    scanned_ += 4 + size;
  }
  AddRecord(kTupleHeaderBytes, 0);
  return true;
}

}  // namespace tusk::sql
