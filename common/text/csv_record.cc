#include "common/text/csv_record.h"

#include <algorithm>
#include <bit>
#include <cstring>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

// Returns the position of the quote that closes a field whose content begins at `at`, or npos.
size_t FindClosingQuote(std::string_view text, size_t at, const CsvDialect& dialect, bool* has_escapes) {
  const char quote = dialect.quote, escape = dialect.escape;
  while (true) {
    if (escape == 0) {
      at = text.find(quote, at);
    } else {
      while (at < text.size() && text[at] != quote && text[at] != escape) ++at;
    }
    if (at >= text.size()) return text.npos;
    if (text[at] == quote && (at + 1 == text.size() || text[at + 1] != quote)) return at;
    *has_escapes = true;
    at += 2;
  }
}

bool IsDelimiterAt(std::string_view text, size_t at, const CsvDialect& dialect) {
  return text[at] == dialect.delimiter && dialect.delimiter != kNoDelimiter &&
         (dialect.delimiter_tail.empty() || text.substr(at + 1).starts_with(dialect.delimiter_tail));
}

// Skips eight bytes at a time, up to the first byte that is the delimiter or is not above CR, or nearly to the end of the text.
size_t SkipOrdinaryBytes(std::string_view text, size_t at, char delimiter) {
  static_assert(std::endian::native == std::endian::little);
  constexpr uint64_t kOnes = 0x0101010101010101, kHighBits = kOnes << 7;
  for (uint64_t word = 0; at + sizeof word <= text.size(); at += sizeof word) {
    std::memcpy(&word, text.data() + at, sizeof word);
    const uint64_t others = word ^ (kOnes * static_cast<unsigned char>(delimiter));
    // A subtraction borrows first at the lowest byte that is too small.
    const uint64_t found = (((others - kOnes) & ~others) | ((word - kOnes * ('\r' + 1)) & ~word)) & kHighBits;
    if (found != 0) return at + static_cast<size_t>(std::countr_zero(found)) / 8;
  }
  return at;
}

// Returns the position of the delimiter or line ending after an unquoted field, or the size of the text.
size_t FindFieldEnd(std::string_view text, size_t at, const CsvDialect& dialect, bool* has_escapes) {
  const char delimiter = dialect.delimiter, escape = dialect.quote == 0 && dialect.escape != 0 ? dialect.escape : delimiter;
  const char* const bytes = text.data();
  if (escape == delimiter) at = SkipOrdinaryBytes(text, at, delimiter);
  for (const size_t size = text.size(); at < size; ++at) {
    const char c = bytes[at];
    if (c != delimiter && c != escape && static_cast<unsigned char>(c) > '\r') continue;
    if (c == '\n' || (c == '\r' && dialect.cr_ends_record) || IsDelimiterAt(text, at, dialect)) break;
    if (c == escape && c != delimiter && at + 1 < size && bytes[at + 1] != '\n' && bytes[at + 1] != '\r') {
      *has_escapes = true;
      ++at;
    }
  }
  return at;
}

// Appends the first fields of a record, for as long as they have no quote and a delimiter follows. Returns where the next begins.
size_t AppendPlainFields([[maybe_unused]] std::string_view text, const CsvDialect& dialect, [[maybe_unused]] CsvRecord* record) {
  size_t begin = 0;
  if (dialect.delimiter == kNoDelimiter || !dialect.delimiter_tail.empty() || dialect.escape != 0) return begin;
#ifdef __SSE2__
  for (size_t block = 0; block + sizeof(__m128i) <= text.size(); block += sizeof(__m128i)) {
    const __m128i bytes = _mm_loadu_si128(reinterpret_cast<const __m128i*>(text.data() + block));
    const auto places_of = [bytes](char c) {
      return static_cast<unsigned>(_mm_movemask_epi8(_mm_cmpeq_epi8(bytes, _mm_set1_epi8(c))));
    };
    const unsigned stops = places_of('\n') | places_of('\r') | places_of(dialect.quote), before_stop = ~stops & (stops - 1);
    for (unsigned ends = places_of(dialect.delimiter) & before_stop; ends != 0; ends &= ends - 1) {
      const size_t end = block + static_cast<size_t>(std::countr_zero(ends));
      record->emplace_back().text = {text.data() + begin, end - begin};
      begin = end + 1;
    }
    if (stops != 0) break;
  }
#endif
  return begin;
}

// Whether the quote at `at` opens a field. `text` begins with a record.
bool OpensField(std::string_view text, size_t at, const CsvDialect& dialect) {
  while (at > 0 && text[at - 1] == ' ' && dialect.delimiter != ' ' && !dialect.delimiter_tail.ends_with(' ')) --at;
  const size_t delimiter_bytes = 1 + dialect.delimiter_tail.size();
  return at == 0 || text[at - 1] == '\n' || (text[at - 1] == '\r' && dialect.cr_ends_record) ||
         (at >= delimiter_bytes && IsDelimiterAt(text, at - delimiter_bytes, dialect));
}

}  // namespace

std::string CsvField::Unescaped(const CsvDialect& dialect) const {
  if (!has_escapes) return std::string(text);
  std::string value;
  value.reserve(text.size());
  for (size_t at = 0; at < text.size(); ++at) {
    char c = text[at];
    const bool is_escape = c != 0 && (c == dialect.escape || (quoted && c == dialect.quote)) && at + 1 < text.size();
    if (is_escape && !quoted) {
      c = text[++at];
      c = c == 'n' ? '\n' : c == 'r' ? '\r' : c;
    } else if (is_escape && (text[at + 1] == dialect.quote || text[at + 1] == c)) {
      c = text[++at];
    }
    value += c;
  }
  return value;
}

const char* CsvParse::error() const {
  return end == CsvEnd::kUnclosedQuote ? "a quote is not closed"
                                       : "a field goes on behind its closing quote; write a quote within it as two";
}

CsvParse ParseCsvRecord(std::string_view text, const CsvDialect& dialect, CsvRecord* record) {
  const auto skip_spaces = [text, &dialect](size_t from) {
    while (from < text.size() && text[from] == ' ' && dialect.delimiter != ' ') ++from;
    return from;
  };
  for (size_t at = AppendPlainFields(text, dialect, record);; at += 1 + dialect.delimiter_tail.size()) {
    const size_t begin = at, open = skip_spaces(at);
    CsvField& field = record->emplace_back();
    if (open < text.size() && text[open] == dialect.quote && dialect.quote != 0) {
      const size_t close = FindClosingQuote(text, open + 1, dialect, &field.has_escapes);
      field.text = text.substr(open + 1, close - open - 1);
      field.quoted = true;
      if (close == text.npos) return {CsvEnd::kUnclosedQuote, text.size()};
      at = skip_spaces(close + 1);
    } else {
      at = FindFieldEnd(text, at, dialect, &field.has_escapes);
      field.text = {text.data() + begin, at - begin};
    }
    if (at == text.size()) return {CsvEnd::kEndOfText, at};
    if (IsDelimiterAt(text, at, dialect)) continue;
    if (text[at] == '\n') return {CsvEnd::kLf, at + 1};
    if (text.substr(at, 2) == "\r\n") return {CsvEnd::kCrLf, at + 2};
    return {text[at] == '\r' && dialect.cr_ends_record ? CsvEnd::kCr : CsvEnd::kTextAfterQuote, at + 1};
  }
}

size_t CompleteCsvBytes(std::string_view text, const CsvDialect& dialect) {
  // An LF may follow a final CR.
  if (text.ends_with('\r')) text.remove_suffix(1);
  size_t complete = 0;
  for (size_t at = 0; at < text.size();) {
    size_t open = dialect.quote == 0 ? text.npos : text.find(dialect.quote, at);
    while (open != text.npos && !OpensField(text, open, dialect)) open = text.find(dialect.quote, open + 1);
    for (size_t end = std::min(open, text.size()); end > at; --end) {
      if (text[end - 1] != '\n' && (text[end - 1] != '\r' || !dialect.cr_ends_record)) continue;
      complete = end;
      break;
    }
    bool has_escapes = false;
    const size_t close = open == text.npos ? open : FindClosingQuote(text, open + 1, dialect, &has_escapes);
    if (close == text.npos) break;
    at = close + 1;
  }
  return complete;
}

size_t CountLineEndings(std::string_view text) {
  size_t count = 0;
  for (size_t at = 0; at < text.size(); ++at)
    count += text[at] == '\n' || (text[at] == '\r' && (at + 1 == text.size() || text[at + 1] != '\n'));
  return count;
}

bool IsBlankRecord(const CsvRecord& record) {
  return std::ranges::all_of(record, [](const CsvField& field) { return !field.quoted && TrimSpaces(field.text).empty(); });
}

size_t CountFilledFields(const CsvRecord& record) {
  return static_cast<size_t>(
      std::ranges::count_if(record, [](const CsvField& field) { return !TrimSpaces(field.text).empty(); }));
}

}  // namespace tusk::text
