#include "sqlgateway/values/protocol/copy_fields.h"

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql {

Status CopyFields::Parse(std::string_view record) {
  if (format_.kind == CopyFormat::Kind::kBinary) {
    // Each field is read in place, because copying an optional that was just written stalls the processor.
    fields_.resize(format_.columns.size() + 1);
    size_t count = 0;
    while (count < fields_.size() && TakeValue(&record, &fields_[count])) ++count;
    fields_.resize(count);
  } else {
    Split(record, false);
  }
  if (fields_.size() == format_.columns.size()) return OkStatus();
  if (fields_.size() > format_.columns.size()) return Refuse(sqlstate::kBadCopyFormat, "extra data after last expected column");
  return Refuse(sqlstate::kBadCopyFormat, "missing data for column \"" + format_.columns[fields_.size()].name + "\"");
}

Status CopyFields::MatchHeader(std::string_view record) {
  Split(record, true);
  if (fields_.size() != format_.columns.size()) {
    return Refuse(sqlstate::kBadCopyFormat, "wrong number of fields in header line: got " + std::to_string(fields_.size()) +
                                                ", expected " + std::to_string(format_.columns.size()));
  }
  for (size_t i = 0; i < fields_.size(); ++i) {
    const std::string& name = format_.columns[i].name;
    if (fields_[i] == name) continue;
    const std::string found = fields_[i] ? QuoteForError(*fields_[i]) : "null value (\"" + format_.null + "\")";
    return Refuse(sqlstate::kBadCopyFormat, "column name mismatch in header line field " + std::to_string(i + 1) + ": got " +
                                                found + ", expected \"" + name + "\"");
  }
  return OkStatus();
}

void CopyFields::Split(std::string_view record, bool is_header) {
  const bool is_csv = format_.kind == CopyFormat::Kind::kCsv;
  const char delimiter = format_.delimiter, mark = is_csv ? format_.quote : '\\';
  fields_.clear();
  decoded_.clear();
  decoded_.reserve(record.size());
  has_byte_escapes_ = false;
  // One field more than expected is enough for the error, and bounds the memory.
  for (size_t begin = 0; begin <= record.size() && fields_.size() <= format_.columns.size();) {
    size_t end = begin;
    while (end < record.size() && record[end] != delimiter && record[end] != mark) ++end;
    std::string_view value(record.data() + begin, end - begin);
    if (end < record.size() && record[end] == mark) {
      end = begin;
      value = is_csv ? Unquote(record, &end) : Unescape(record, &end);
    }
    bool is_null = std::string_view(record.data() + begin, end - begin) == format_.null;
    if (is_csv && !is_header && fields_.size() < format_.columns.size()) {
      const CopyColumn& column = format_.columns[fields_.size()];
      is_null = is_null ? !column.force_not_null : column.force_null && value == format_.null;
    }
    is_null ? fields_.emplace_back() : fields_.emplace_back(value);
    begin = end + 1;
  }
}

std::string_view CopyFields::Unescape(std::string_view record, size_t* at) {
  const size_t begin = decoded_.size();
  while (*at < record.size() && record[*at] != format_.delimiter) {
    const char c = record[(*at)++];
    if (c != '\\') {
      decoded_ += c;
    } else if (*at < record.size()) {
      decoded_ += TakeEscape(record, at);
    }
  }
  return std::string_view(decoded_).substr(begin);
}

// Reads what follows a backslash.
char CopyFields::TakeEscape(std::string_view record, size_t* at) {
  const auto digit_at = [record](size_t index, int base) {
    const int digit = index < record.size() ? text::HexDigitValue(record[index]) : -1;
    return digit < base ? digit : -1;
  };
  const bool is_hex = record[*at] == 'x' && digit_at(*at + 1, 16) >= 0;
  if (!is_hex && digit_at(*at, 8) < 0) {
    const char c = record[(*at)++];
    const size_t control = std::string_view("btnvfr").find(c);
    return control == std::string_view::npos ? c : static_cast<char>('\b' + control);
  }
  const int base = is_hex ? 16 : 8;
  const size_t end = *at + 3;
  int code = 0;
  for (*at += is_hex; *at < end && digit_at(*at, base) >= 0; ++*at) code = code * base + digit_at(*at, base);
  has_byte_escapes_ = true;
  return static_cast<char>(code);
}

std::string_view CopyFields::Unquote(std::string_view record, size_t* at) {
  const char delimiter = format_.delimiter, quote = format_.quote, escape = format_.escape;
  // Most quoted fields have no escapes, and need not be copied.
  if (record[*at] == quote && escape == quote) {
    const size_t close = record.find(quote, *at + 1);
    if (close != std::string_view::npos && (close + 1 == record.size() || record[close + 1] == delimiter)) {
      const std::string_view value = record.substr(*at + 1, close - *at - 1);
      *at = close + 1;
      return value;
    }
  }
  const size_t begin = decoded_.size();
  size_t next = *at;
  for (bool is_quoted = false; next < record.size() && (is_quoted || record[next] != delimiter); ++next) {
    const char c = record[next];
    if (is_quoted && c == escape && next + 1 < record.size() && (record[next + 1] == quote || record[next + 1] == escape)) {
      decoded_ += record[++next];
    } else if (c == quote) {
      is_quoted = !is_quoted;
    } else {
      decoded_ += c;
    }
  }
  *at = next;
  return std::string_view(decoded_).substr(begin);
}

}  // namespace tusk::sql
