#include "common/text/csv_writer.h"

#include <algorithm>

#include "common/text/csv_dialect.h"
#include "common/text/utf16.h"

namespace tusk::text {
namespace {

bool IsLineEnding(char c) { return c == '\n' || c == '\r'; }

bool NeedsCsvQuotes(std::string_view value, const CsvDialect& dialect) {
  // Between commas, other delimiters are quoted too, so that no reader can take them for the file's delimiter.
  const auto is_special = [&dialect](char c) {
    if (c == dialect.delimiter || c == dialect.quote) return true;
    if (c > ';' && c != '|') return false;
    return IsLineEnding(c) || (dialect.delimiter == ',' && kCsvDelimiters.find(c) != kCsvDelimiters.npos);
  };
  return std::ranges::any_of(value, is_special) || value.starts_with(kUtf8ByteOrderMark) || value.starts_with("sep=") ||
         value.find_first_not_of(' ') == value.npos || value == "\\.";
}

bool AppendWithoutQuotes(std::string_view value, const CsvDialect& dialect, std::string_view null, std::string* out) {
  const size_t begin = out->size();
  for (const char c : value) {
    if (c == dialect.delimiter || IsLineEnding(c) || (c == dialect.escape && c != 0)) {
      if (dialect.escape == 0) return false;
      *out += dialect.escape;
    }
    *out += c == '\n' ? 'n' : c == '\r' ? 'r' : c;
  }
  return std::string_view(*out).substr(begin) != null;
}

}  // namespace

bool AppendCsvField(std::string_view value, const CsvDialect& dialect, std::string_view null, bool forces_quotes,
                    std::string* out) {
  if (dialect.quote == 0) return AppendWithoutQuotes(value, dialect, null, out);
  if (!forces_quotes && value != null && !NeedsCsvQuotes(value, dialect)) {
    out->append(value);
    return true;
  }
  const char escape = dialect.escape == 0 ? dialect.quote : dialect.escape;
  *out += dialect.quote;
  for (const char c : value) {
    if (c == dialect.quote || c == escape) *out += escape;
    *out += c;
  }
  *out += dialect.quote;
  return true;
}

}  // namespace tusk::text
