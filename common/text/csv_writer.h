// Writes fields of CSV so that csv_record.h reads them back unchanged, whatever layout it detects.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/text/csv_record.h"

namespace tusk::text {

// Whether a spreadsheet would run the text as a formula. Source: OWASP, "CSV Injection".
inline bool LooksLikeFormula(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  for (const std::string_view start : {"=", "+", "-", "@", "\t", "\r", "\n", "\uFF1D", "\uFF0B", "\uFF0D", "\uFF20"}) {
    if (text.starts_with(start)) return true;
  }
  return false;
}

// A spreadsheet takes a cell that begins with this character for text.
inline constexpr char kFormulaEscape = '\'';

// Appends a value that is not NULL. `null` is the text that stands for NULL. Returns false if the value needs quotes or escapes that
// the dialect does not have.
[[nodiscard]] bool AppendCsvField(std::string_view value, const CsvDialect& dialect, std::string_view null, bool forces_quotes,
                                  std::string* out);

}  // namespace tusk::text
