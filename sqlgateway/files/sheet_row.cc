#include "sqlgateway/files/sheet_row.h"

#include <algorithm>

namespace tusk::sql::files {

CutRow CutSheetRow(std::string_view text, char separator, SheetRow* row) {
  using End = CutRow::End;
  bool spaces_before = false;
  for (size_t at = 0;; ++at) {
    const size_t begin = at, quote = std::min(text.find_first_not_of(' ', at), text.size());
    if (quote < text.size() && text[quote] == '"') {
      spaces_before = spaces_before || quote > begin;
      size_t end = quote + 1;
      while (true) {
        end = text.find('"', end);
        if (end == text.npos) return {End::kInQuotes, text.size(), spaces_before};
        if (end + 1 >= text.size() || text[end + 1] != '"') break;
        end += 2;
      }
      row->push_back({text.substr(quote + 1, end - quote - 1), true});
      at = std::min(text.find_first_not_of(' ', end + 1), text.size());
    } else {
      while (at < text.size() && text[at] != separator && text[at] != '\n' && text[at] != '\r') ++at;
      row->push_back({text.substr(begin, at - begin)});
    }
    if (at == text.size()) return {End::kNone, at, spaces_before};
    if (text[at] == separator) continue;
    if (text.substr(at, 2) == "\r\n") return {End::kCrLf, at + 2, spaces_before};
    return {text[at] == '\n' ? End::kLf : text[at] == '\r' ? End::kCr : End::kBehindQuote, at + 1, spaces_before};
  }
}

std::string_view Trimmed(std::string_view text) {
  const size_t begin = std::min(text.find_first_not_of(' '), text.size());
  return text.substr(begin, text.find_last_not_of(' ') + 1 - begin);
}

bool IsBlank(const SheetRow& row) {
  return std::ranges::all_of(row, [](const SheetCell& cell) { return !cell.quoted && Trimmed(cell.text).empty(); });
}
size_t Filled(const SheetRow& row) {
  return static_cast<size_t>(std::ranges::count_if(row, [](const SheetCell& cell) { return !Trimmed(cell.text).empty(); }));
}

}  // namespace tusk::sql::files
