#include "sqlgateway/values/protocol/copy_writer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/text/csv_writer.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql {

CopyWriter::CopyWriter(CopyFormat format) : format_(std::move(format)) {
  const std::string special = format_.kind == CopyFormat::Kind::kCsv ? std::string{format_.quote, '\n', '\r'} : "\b\f\n\r\t\v\\";
  for (const char c : special + format_.delimiter) is_special_[static_cast<uint8_t>(c)] = true;
}

void CopyWriter::AppendHeader(std::string* out) const {
  if (format_.kind == CopyFormat::Kind::kBinary) {
    *out += kBinaryCopySignature;
    // There are no flags and no header extension.
    out->append(8, '\0');
  }
  if (format_.header == CopyFormat::Header::kNone) return;
  for (size_t i = 0; i < format_.columns.size(); ++i) {
    if (i > 0) *out += format_.delimiter;
    AppendField(format_.columns[i].name, {}, out);
  }
  *out += '\n';
}

void CopyWriter::AppendTrailer(std::string* out) const {
  if (format_.kind == CopyFormat::Kind::kBinary) *out += "\xFF\xFF";
}

void CopyWriter::AppendRow(std::string_view values, std::string* out) const {
  const size_t count = format_.columns.size();
  if (format_.kind == CopyFormat::Kind::kBinary) {
    *out += {static_cast<char>(count >> 8), static_cast<char>(count)};
    *out += values;
    return;
  }
  std::optional<std::string_view> value;
  for (size_t i = 0; i < count && TakeValue(&values, &value); ++i) {
    if (i > 0) *out += format_.delimiter;
    value ? AppendField(*value, format_.columns[i], out) : void(*out += format_.null);
  }
  *out += '\n';
}

void CopyWriter::AppendField(std::string_view value, const CopyColumn& column, std::string* out) const {
  if (format_.escape_formulas && !column.is_number && text::LooksLikeFormula(value))
    return AppendQuoted(std::string(1, text::kFormulaEscape).append(value), out);
  const bool has_special = std::ranges::any_of(value, [this](char c) { return is_special_[static_cast<uint8_t>(c)]; });
  if (format_.kind == CopyFormat::Kind::kText) return has_special ? AppendEscaped(value, out) : void(*out += value);
  const bool is_end_marker = format_.columns.size() == 1 && value == "\\.";
  column.force_quote || has_special || is_end_marker || value == format_.null ? AppendQuoted(value, out) : void(*out += value);
}

void CopyWriter::AppendEscaped(std::string_view value, std::string* out) const {
  for (const char c : value) {
    if (is_special_[static_cast<uint8_t>(c)]) *out += '\\';
    *out += c >= '\b' && c <= '\r' ? "btnvfr"[c - '\b'] : c;
  }
}

void CopyWriter::AppendQuoted(std::string_view value, std::string* out) const {
  *out += format_.quote;
  for (const char c : value) {
    if (c == format_.quote || c == format_.escape) *out += format_.escape;
    *out += c;
  }
  *out += format_.quote;
}

}  // namespace tusk::sql
