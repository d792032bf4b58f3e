// Rows of CSV as RFC 4180 has them, with any separator: a field in quotes may hold separators, line ends and doubled quotes.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::collect {

// So that one stray quote does not swallow the rest of a file.
inline constexpr size_t kMostLinesOfRow = 1000;

// Of comma, semicolon, tab and bar the one that the line has most often outside quotes; a comma if it has none.
char GuessSeparator(std::string_view line);

struct CsvEnd {
  enum class Kind { kFound, kNotYet, kStrayQuote };
  Kind kind = Kind::kNotYet;
  size_t at = 0;  // kFound: of the line feed
};
CsvEnd FindRowEnd(std::string_view text, char separator);

// Without the empty fields at its end. Nothing: a quote is not closed.
std::optional<std::vector<std::string>> SplitRow(std::string_view row, char separator);

}  // namespace tusk::collect
