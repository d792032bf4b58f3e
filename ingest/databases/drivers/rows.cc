#include "ingest/databases/drivers/rows.h"

#include <charconv>

#include "common/text/ascii.h"
#include "common/text/hex.h"

namespace tusk::databases {

void AppendCopyLine(Row row, std::string& out) {
  for (size_t i = 0; i < row.size(); ++i) {
    if (i > 0) out += '\t';
    const Field& field = row[i];
    if (!field) {
      out += "\\N";
      continue;
    }
    const std::string_view value = *field;
    size_t start = 0;
    for (size_t at = 0; at < value.size(); ++at) {
      const char c = value[at];
      if (c != '\\' && c != '\t' && c != '\n' && c != '\r') continue;
      out.append(value.substr(start, at - start)).append(c == '\\' ? "\\\\" : c == '\t' ? "\\t" : c == '\n' ? "\\n" : "\\r");
      start = at + 1;
    }
    out.append(value.substr(start));
  }
  out += '\n';
}

void SplitCopyLine(std::span<char> line, std::vector<Field>& fields) {
  // COPY TO writes only these escapes, and a backslash before any other character.
  constexpr std::string_view kLetters = "bfnrtv", kControls = "\b\f\n\r\t\v";
  fields.clear();
  for (size_t start = 0; start <= line.size();) {
    const std::string_view rest(line.data() + start, line.size() - start);
    const std::string_view raw = rest.substr(0, rest.find('\t'));
    if (raw == "\\N") {
      fields.emplace_back();
    } else {
      size_t size = std::min(raw.find('\\'), raw.size());
      for (size_t at = size; at < raw.size(); ++at) {
        char c = raw[at];
        if (c == '\\' && at + 1 < raw.size()) {
          c = raw[++at];
          if (const size_t letter = kLetters.find(c); letter != kLetters.npos) c = kControls[letter];
        }
        line[start + size++] = c;
      }
      fields.emplace_back(raw.substr(0, size));
    }
    start += raw.size() + 1;
  }
}

void AppendByteaText(std::string_view bytes, std::string& out) {
  out += "\\x";
  text::AppendHex(bytes, &out);
}

std::string ByteaBytes(std::string_view text) {
  std::string bytes;
  for (size_t at = 2; at + 1 < text.size(); at += 2)
    bytes += static_cast<char>(text::HexDigitValue(text[at]) * 16 + text::HexDigitValue(text[at + 1]));
  return bytes;
}

std::string BaseType(std::string type) {
  if (type.ends_with("[]")) type.resize(type.size() - 2);
  if (const size_t open = type.find('('); open != type.npos) type.erase(open, type.find(')') - open + 1);
  return type;
}

bool IsIntegerType(std::string_view type) { return type == "smallint" || type == "integer" || type == "bigint"; }

std::optional<Digits> NumericDigits(std::string_view type) {
  constexpr std::string_view kStart = "numeric(";
  if (!type.starts_with(kStart)) return std::nullopt;
  Digits digits;
  const char* const end = type.data() + type.size();
  const char* const comma = std::from_chars(type.data() + kStart.size(), end, digits.precision).ptr;
  if (comma != end && *comma == ',') std::from_chars(comma + 1, end, digits.scale);
  return digits;
}

}  // namespace tusk::databases
