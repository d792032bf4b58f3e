// One row of CSV with any separator and any line end. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace tusk::sql::files {

inline constexpr std::string_view kSeparators = ",;\t|";

struct SheetCell {
  std::string_view text;  // within the quotes, where a quote is still two
  bool quoted = false;
  bool blank() const { return !quoted && text.empty(); }
};
using SheetRow = std::vector<SheetCell>;

struct CutRow {
  enum class End : uint8_t {
    kLf,
    kCrLf,
    kCr,
    kNone,         // the text ends
    kInQuotes,     // the text ends before a quote is closed
    kBehindQuote,  // a cell goes on behind its closing quote
  };
  End end = End::kNone;
  size_t bytes = 0;            // with the line end
  bool spaces_before = false;  // a blank stands between a separator and a quote
};
// Appends the cells of the first row of `text`.
CutRow CutSheetRow(std::string_view text, char separator, SheetRow* row);

std::string_view Trimmed(std::string_view text);
bool IsBlank(const SheetRow& row);
size_t Filled(const SheetRow& row);  // its cells that say something

}  // namespace tusk::sql::files
