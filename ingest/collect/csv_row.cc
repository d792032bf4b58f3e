#include "ingest/collect/csv_row.h"

#include <algorithm>
#include <array>

namespace tusk::collect {
namespace {

// Says of each byte of a row what it is. A quote opens only at the beginning of a field: 5" is a size.
class CsvScanner {
 public:
  enum class Byte { kContent, kQuote, kSeparator };
  explicit CsvScanner(char separator) : separator_(separator) {}

  Byte Next(char c) {
    const State before = state_;
    if (before == State::kQuoted) {
      state_ = c == '"' ? State::kBehindQuote : State::kQuoted;
      return c == '"' ? Byte::kQuote : Byte::kContent;
    }
    if (c == '"' && before != State::kPlain) {
      state_ = State::kQuoted;
      return before == State::kBehindQuote ? Byte::kContent : Byte::kQuote;
    }
    state_ = c == separator_ ? State::kBeginning : State::kPlain;
    return c == separator_ ? Byte::kSeparator : Byte::kContent;
  }
  bool in_quotes() const { return state_ == State::kQuoted; }

 private:
  enum class State { kBeginning, kPlain, kQuoted, kBehindQuote };
  const char separator_;
  State state_ = State::kBeginning;
};

}  // namespace

char GuessSeparator(std::string_view line) {
  const auto count = [line](char separator) {
    bool in_quotes = false;
    return std::ranges::count_if(line, [&](char c) { return !(in_quotes ^= c == '"') && c == separator; });
  };
  return std::ranges::max(std::array{',', ';', '\t', '|'}, {}, count);
}

CsvEnd FindRowEnd(std::string_view text, char separator) {
  CsvScanner scanner(separator);
  size_t lines = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\n' && !scanner.in_quotes()) return {CsvEnd::Kind::kFound, at};
    if (text[at] == '\n' && ++lines == kMostLinesOfRow) return {CsvEnd::Kind::kStrayQuote};
    scanner.Next(text[at]);
  }
  return {};
}

std::optional<std::vector<std::string>> SplitRow(std::string_view row, char separator) {
  CsvScanner scanner(separator);
  std::vector<std::string> fields(1);
  for (const char c : row) {
    const CsvScanner::Byte byte = scanner.Next(c);
    if (byte == CsvScanner::Byte::kContent) fields.back() += c;
    if (byte == CsvScanner::Byte::kSeparator) fields.emplace_back();
  }
  if (scanner.in_quotes()) return std::nullopt;
  while (!fields.empty() && fields.back().empty()) fields.pop_back();
  return fields;
}

}  // namespace tusk::collect
