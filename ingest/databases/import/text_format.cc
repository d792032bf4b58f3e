#include "ingest/databases/import/text_format.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include "common/java/float_text.h"

namespace tusk::databases {
namespace {

template <class T>
std::string_view JavaFloatText(std::string_view value, std::string& buffer) {
  T number = 0;
  if (std::from_chars(value.data(), value.data() + value.size(), number).ec != std::errc() || !std::isfinite(number))
    return value;
  buffer = java::FloatText(number);
  return buffer;
}

std::string_view JavaTimestampText(std::string_view value, std::string& buffer) {
  if (value.ends_with("+00")) value.remove_suffix(3);
  if (value.ends_with("infinity") || value.ends_with("BC") || value.find('.') != value.npos) return value;
  return buffer.assign(value).append(".0");
}

}  // namespace

TextFormatter::TextFormatter(const std::vector<Column>& columns, Delimiters delimiters) : delimiters_(std::move(delimiters)) {
  for (const Column& column : columns) kinds_.push_back(KindOf(column.type));
}

TextFormatter::Kind TextFormatter::KindOf(const std::string& type) {
  if (type.ends_with("[]")) return Kind::kString;
  if (type == "boolean") return Kind::kBoolean;
  if (type == "real") return Kind::kFloat;
  if (type == "double precision") return Kind::kDouble;
  if (type == "bytea") return Kind::kBytes;
  if (type.starts_with("timestamp")) return Kind::kTimestamp;
  const bool is_string =
      !IsIntegerType(type) && !type.starts_with("numeric") && type != "date" && !type.starts_with("time") && type != "interval";
  return is_string ? Kind::kString : Kind::kUnchanged;
}

std::string_view TextFormatter::Spell(size_t column, const Field& field) {
  if (!field) return kinds_[column] == Kind::kString ? delimiters_.null_string : delimiters_.null_non_string;
  const std::string_view value = *field;
  switch (kinds_[column]) {
    case Kind::kString:
    case Kind::kUnchanged: return value;
    case Kind::kBoolean: return value == "t" ? "true" : "false";
    case Kind::kFloat: return JavaFloatText<float>(value, buffer_);
    case Kind::kDouble: return JavaFloatText<double>(value, buffer_);
    case Kind::kTimestamp: return JavaTimestampText(value, buffer_);
    case Kind::kBytes: break;
  }
  buffer_.clear();
  for (size_t at = 2; at < value.size(); at += 2) buffer_.append(at == 2 ? "" : " ").append(value.substr(at, 2));
  return buffer_;
}

bool TextFormatter::AppendField(std::string_view value, std::string& out) const {
  const char enclose = delimiters_.enclose, escape = delimiters_.escape;
  const auto is_delimiter = [&](char c) { return c == delimiters_.field || c == delimiters_.line; };
  const bool has_delimiter = std::ranges::any_of(value, is_delimiter);
  const bool is_enclosed = enclose != 0 && (delimiters_.always_encloses || has_delimiter);
  if (is_enclosed) out += enclose;
  if (escape == 0) {
    out += value;
  } else {
    for (const char c : value) {
      if (c == escape || (enclose == 0 ? is_delimiter(c) : c == enclose)) out += escape;
      out += c;
    }
  }
  if (is_enclosed) out += enclose;
  if (escape != 0) return true;
  if (enclose == 0) return !has_delimiter;
  return is_enclosed ? value.find(enclose) == value.npos : !value.starts_with(enclose);
}

bool TextFormatter::Append(Row row, std::string& out) {
  bool is_unambiguous = true;
  for (size_t i = 0; i < row.size(); ++i) {
    const std::string_view value = Spell(i, row[i]);
    if (row[i] && value == Spell(i, std::nullopt)) ++null_lookalikes_;
    is_unambiguous &= AppendField(value, out);
    out += i + 1 < row.size() ? delimiters_.field : delimiters_.line;
  }
  return is_unambiguous;
}

std::string_view ReplaceHiveDelimiters(std::string_view text, std::string_view replacement, std::string& buffer) {
  const auto is_delimiter = [](char c) { return c == '\n' || c == '\r' || c == '\1'; };
  if (std::ranges::none_of(text, is_delimiter)) return text;
  buffer.clear();
  for (const char& c : text) buffer += is_delimiter(c) ? replacement : std::string_view(&c, 1);
  return buffer;
}

}  // namespace tusk::databases
