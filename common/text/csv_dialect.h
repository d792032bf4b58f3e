// Detects the dialect of CSV from a sample of UTF-8 text.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "common/text/csv_record.h"

namespace tusk::text {

// The delimiters that detection tries. The earlier one wins a tie.
inline constexpr std::string_view kCsvDelimiters = ",;\t|\x01";
// Hive's files have this delimiter, this text for NULL, and no quotes.
inline constexpr char kHiveDelimiter = '\x01';
inline constexpr std::string_view kHiveNull = "\\N";

struct SniffedCsv {
  CsvDialect dialect{};
  // The length of Excel's first line "sep=;" with its line ending, or 0 if there is none.
  size_t sep_line_bytes = 0;
};

// Returns nullopt unless the text begins with a line such as "sep=;".
std::optional<SniffedCsv> ParseSepLine(std::string_view text);

// Uses the "sep=" line if there is one. Otherwise it chooses the delimiter that gives the most of the first 200 records the same
// number of fields. Returns nullopt if no delimiter gives a majority of them two fields or more.
// A delimiter that leads to a malformed record is ruled out, but if `is_truncated`, the sample may end inside a quoted field.
// `dialect` gives the quote and the escape character.
std::optional<SniffedCsv> SniffCsv(std::string_view sample, bool is_truncated = false, CsvDialect dialect = {});

struct CsvWidth {
  size_t fields = 0, records = 0;
};
// Returns the most frequent number of fields, and how many records have it.
CsvWidth MostCommonWidth(std::span<const CsvRecord> records);

}  // namespace tusk::text
