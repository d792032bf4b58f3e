// Splits one record of CSV into fields, as in RFC 4180 but with any delimiter and line ending. A quoted field can contain
// delimiters, line endings and doubled quotes, and spaces around it are ignored. A quote inside an unquoted field is data (5").
//
// Thread: pure functions. Owner: fields point into the parsed text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::text {

struct CsvDialect {
  char delimiter = ',';
  // If this is false, only LF ends a record, and a CR is data.
  bool cr_ends_record = true;
  // If this is 0, no field is quoted.
  char quote = '"';
  // In a quoted field, this character can precede a quote or itself. In a dialect without quotes it can precede any character
  // except a line ending, and "n" and "r" after it stand for LF and CR, as in Hive. If it is 0, there is none.
  char escape = 0;
  // The bytes that follow `delimiter`, if the delimiter has several.
  std::string delimiter_tail{};
};

// The delimiter of a file with one column.
inline constexpr char kNoDelimiter = '\0';

struct CsvField {
  // The text without the enclosing quotes. Quotes inside a quoted field are still doubled.
  std::string_view text;
  bool quoted = false;
  // The text differs from Unescaped().
  bool has_escapes = false;

  bool IsMissing() const { return !quoted && text.empty(); }
  std::string Unescaped(const CsvDialect& dialect = {}) const;
};
using CsvRecord = std::vector<CsvField>;

enum class CsvEnd : uint8_t {
  kLf,
  kCrLf,
  kCr,
  kEndOfText,
  kUnclosedQuote,   // The last field extends to the end of the text.
  kTextAfterQuote,  // Parsing stopped at the first byte of that text.
};

struct CsvParse {
  CsvEnd end = CsvEnd::kEndOfText;
  // The bytes that were consumed, including the line ending. If that is all of the text, more input can change the result.
  size_t bytes = 0;

  bool ok() const { return end != CsvEnd::kUnclosedQuote && end != CsvEnd::kTextAfterQuote; }
  // The message for a record that is not ok().
  const char* error() const;
};

// Appends the fields of the first record of `text`.
CsvParse ParseCsvRecord(std::string_view text, const CsvDialect& dialect, CsvRecord* record);

// Returns the length of the complete records with which `text` begins, assuming that more text follows. It is much faster than
// parsing them.
size_t CompleteCsvBytes(std::string_view text, const CsvDialect& dialect);

// Returns the number of line endings, each of which is LF, CRLF or CR.
size_t CountLineEndings(std::string_view text);

// Whether the record has only unquoted fields of spaces.
bool IsBlankRecord(const CsvRecord& record);
// Counts the fields that contain more than spaces.
size_t CountFilledFields(const CsvRecord& record);

}  // namespace tusk::text
