#include "sqlgateway/worker/copy_text.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace tusk::sql::worker {
CopyTextWriter::CopyTextWriter(CopyFormat form) : form_(std::move(form)) {
  const std::string special =
      form_.csv ? std::string{form_.delimiter, form_.quote, '\n', '\r'} : std::string("\b\f\n\r\t\v\\") + form_.delimiter;
  for (const char c : special) special_[static_cast<uint8_t>(c)] = true;
}

void CopyTextWriter::Escape(size_t begin, std::string* out) const {
  const std::string value = out->substr(begin);
  out->resize(begin);
  for (const char c : value) {
    if (special_[static_cast<uint8_t>(c)]) *out += '\\';
    switch (c) {
      case '\b': *out += 'b'; break;
      case '\f': *out += 'f'; break;
      case '\n': *out += 'n'; break;
      case '\r': *out += 'r'; break;
      case '\t': *out += 't'; break;
      case '\v': *out += 'v'; break;
      default: *out += c;
    }
  }
}

void CopyTextWriter::Quote(size_t begin, std::string* out) const {
  const std::string value = out->substr(begin);
  out->resize(begin);
  *out += form_.quote;
  for (const char c : value) {
    if (c == form_.quote || c == form_.escape) *out += form_.escape;
    *out += c;
  }
  *out += form_.quote;
}

void CopyTextWriter::AppendRow(size_t columns, const std::function<bool(size_t column, std::string* out)>& append,
                               std::string* out) const {
  for (size_t column = 0; column < columns; ++column) {
    if (column > 0) *out += form_.delimiter;
    const size_t begin = out->size();
    if (!append(column, out)) {
      *out += form_.null;
      continue;
    }
    const std::string_view value = std::string_view(*out).substr(begin);
    const bool special = std::ranges::any_of(value, [this](char c) { return special_[static_cast<uint8_t>(c)]; });
    if (!form_.csv && special) Escape(begin, out);
    if (form_.csv && (special || value == form_.null || (columns == 1 && value == "\\."))) Quote(begin, out);
  }
  *out += '\n';
}

void CopyTextReader::Value(std::string* out) {
  if (values_++ > 0) *out += ',';
  if (raw_ != form_.null) {
    *out += '"';
    for (const char c : value_) out->append(c == '"' ? 2 : 1, c);
    *out += '"';
  }
  raw_.clear();
  value_.clear();
}

void CopyTextReader::Line(std::string* out) {
  if (values_ == 0 && raw_ == "\\.") {
    ended_ = true;
    return;
  }
  Value(out);
  *out += '\n';
  values_ = 0;
}

std::string CopyTextReader::Feed(std::string_view bytes) {
  std::string out;
  out.reserve(bytes.size() + bytes.size() / 4);
  for (size_t at = 0; at < bytes.size() && !ended_; ++at) {
    const char c = bytes[at];
    if (digits_ > 0) {  // \123 and \x7f
      const bool fits = base_ == 'x' ? std::isxdigit(static_cast<unsigned char>(c)) != 0 : c >= '0' && c <= '7';
      if (fits) {
        code_ = base_ == 'x' ? code_ * 16 + (c <= '9' ? c - '0' : (c | 32) - 'a' + 10) : code_ * 8 + (c - '0');
        raw_ += c;
      }
      if (!fits || --digits_ == 0) {
        value_ += static_cast<char>(code_);
        digits_ = 0;
      }
      if (fits) continue;
    }
    if (escaped_) {
      escaped_ = false;
      raw_ += c;
      switch (c) {
        case 'b': value_ += '\b'; break;
        case 'f': value_ += '\f'; break;
        case 'n': value_ += '\n'; break;
        case 'r': value_ += '\r'; break;
        case 't': value_ += '\t'; break;
        case 'v': value_ += '\v'; break;
        case 'x': digits_ = 2, code_ = 0, base_ = 'x'; break;
        default:
          if (c >= '0' && c <= '7') {
            digits_ = 2, code_ = c - '0', base_ = 'o';
          } else {
            value_ += c;
          }
      }
    } else if (c == '\\') {
      escaped_ = true;
      raw_ += c;
    } else if (c == form_.delimiter) {
      Value(&out);
    } else if (c == '\n') {
      if (raw_.ends_with('\r')) raw_.pop_back(), value_.pop_back();  // lines of Windows
      Line(&out);
    } else {
      // Most bytes are nothing special, so they are taken together.
      size_t end = at + 1;
      while (end < bytes.size() && bytes[end] != '\\' && bytes[end] != form_.delimiter && bytes[end] != '\n') ++end;
      raw_.append(bytes, at, end - at);
      value_.append(bytes, at, end - at);
      at = end - 1;
    }
  }
  return out;
}

std::string CopyTextReader::End() {
  std::string out;
  if (digits_ > 0) value_ += static_cast<char>(code_), digits_ = 0;
  if (!ended_ && (values_ > 0 || !raw_.empty())) Line(&out);
  return out;
}

}  // namespace tusk::sql::worker
