#include "common/text/csv_record.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

// Returns the position of the quote that closes a field whose content begins at `at`, or npos.
size_t FindClosingQuote(std::string_view text, size_t at) {
  while ((at = text.find('"', at)) != text.npos && at + 1 < text.size() && text[at + 1] == '"') at += 2;
  return at;
}

}  // namespace

std::string CsvField::Unescaped() const {
  if (!quoted || text.find('"') == text.npos) return std::string(text);
  std::string value;
  value.reserve(text.size());
  for (size_t at = 0; at < text.size(); at += text[at] == '"' ? 2 : 1) value += text[at];
  return value;
}

const char* CsvParse::error() const {
  return end == CsvEnd::kUnclosedQuote ? "a quote is not closed"
                                       : "a field goes on behind its closing quote; write a quote within it as two";
}

CsvParse ParseCsvRecord(std::string_view text, CsvDialect dialect, CsvRecord* record) {
  const char delimiter = dialect.delimiter, other_line_end = dialect.cr_ends_record ? '\r' : '\n';
  const auto skip_spaces = [text, delimiter](size_t from) {
    while (from < text.size() && text[from] == ' ' && delimiter != ' ') ++from;
    return from;
  };
  bool spaces = false;
  for (size_t at = 0;; ++at) {
    const size_t begin = at, open = skip_spaces(at);
    if (open < text.size() && text[open] == '"') {
      spaces = spaces || open > begin;
      const size_t close = FindClosingQuote(text, open + 1);
      record->push_back({text.substr(open + 1, close - open - 1), true});
      if (close == text.npos) return {CsvEnd::kUnclosedQuote, text.size(), spaces};
      at = skip_spaces(close + 1);
    } else {
      while (at < text.size() && text[at] != delimiter && text[at] != '\n' && text[at] != other_line_end) ++at;
      record->push_back({text.substr(begin, at - begin)});
    }
    if (at == text.size()) return {CsvEnd::kEndOfText, at, spaces};
    if (text[at] == delimiter) continue;
    if (text[at] == '\n') return {CsvEnd::kLf, at + 1, spaces};
    if (text.substr(at, 2) == "\r\n") return {CsvEnd::kCrLf, at + 2, spaces};
    return {text[at] == other_line_end ? CsvEnd::kCr : CsvEnd::kTextAfterQuote, at + 1, spaces};
  }
}

bool IsBlankRecord(const CsvRecord& record) {
  return std::ranges::all_of(record, [](const CsvField& field) { return !field.quoted && TrimSpaces(field.text).empty(); });
}

size_t CountFilledFields(const CsvRecord& record) {
  return static_cast<size_t>(
      std::ranges::count_if(record, [](const CsvField& field) { return !TrimSpaces(field.text).empty(); }));
}

}  // namespace tusk::text
