// The layout of a CSV file: its dialect, where its data begins, and the names in its header. SQL and loads detect it with the same
// function, from the same sample, and then read the rows by the same rules.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/text/csv_record.h"
#include "common/text/value_format.h"

namespace tusk::text {

// Detection sees this much of a file's text, after decompression and decoding.
inline constexpr size_t kSampleBytes = 4 << 20;

// Returns the lines of `text` that end within `max_bytes`, or all of a shorter text.
std::string_view SampleOf(std::string_view text, size_t max_bytes = kSampleBytes);

// What the user has stated. Everything else is detected.
struct CsvOptions {
  std::optional<std::string> delimiter{};
  // 0 stands for none.
  std::optional<char> quote{}, escape{};
  std::optional<std::string> null{};
  std::optional<bool> header{};
  // The number of lines before the header, or before the data if there is no header.
  std::optional<size_t> skip{};
  // Lines that begin with this character are skipped. 0 stands for none.
  char comment = 0;
  std::optional<bool> skip_empty_rows{};
  // The user has said how many lines at the end of the file are no data.
  bool has_known_footer = false;
  // The text was made from a workbook (common/xlsx/sheet_text.h).
  bool is_workbook = false;
};

struct DeclaredColumn {
  std::string name;
  ValueKind kind = ValueKind::kText;
};

// Returns the index of the column with this name, or else with this name in another letter case.
std::optional<size_t> FindDeclaredColumn(std::span<const DeclaredColumn> columns, std::string_view name);

struct CsvLayout {
  CsvDialect dialect{};
  size_t data_offset = 0;
  // This is empty if there is no header.
  std::vector<std::string> names{};
  // The number of fields in a row, without those after trailing delimiters. It is 0 if the sample has no record.
  size_t width = 0;
  std::string null{};
  char comment = 0;
  // The header has a space after each delimiter, so spaces around unquoted fields are padding.
  bool trims_spaces = false;
  // A row whose fields are all empty is no data. Unless an option decides, this holds for files that a spreadsheet has saved.
  bool skips_empty_rows = false;
  // Nothing that the user has stated tells whether an empty row, or a last row of totals, is data.
  bool doubts_empty_rows = false, doubts_totals = false;
  bool is_workbook = false;
  // The header is the first row only by custom: no option says so, and no column has numbers or dates below its name.
  bool has_assumed_header = false;

  // Whether the record is a comment or an empty line, or is an empty row that is skipped.
  bool IsSkipped(const CsvRecord& record) const;
  // This is for a record that is not skipped. The reader refuses it, and names the option that decides.
  bool IsDoubtfulEmptyRow(const CsvRecord& record) const {
    return doubts_empty_rows && std::ranges::all_of(record, &CsvField::IsMissing);
  }
  // Returns the text of the field, which may still have escapes, or nullopt for NULL.
  std::optional<std::string_view> ValueOf(const CsvField& field) const {
    // In a workbook, every text cell has quotes, and an empty cell is NULL whatever word also stands for it.
    if (is_workbook && (field.text.empty() || field.text == null)) return std::nullopt;
    if (field.quoted) return field.text;
    const std::string_view value = trims_spaces ? Trimmed(field.text) : field.text;
    return value == null ? std::nullopt : std::optional(value);
  }
  // Parses the next record. A comment yields no fields.
  CsvParse Parse(std::string_view text, CsvRecord* record) const;

 private:
  static std::string_view Trimmed(std::string_view text);
};

// `declared` may be empty. It helps to find the delimiter and the header, and changes nothing else.
Result<CsvLayout> DetectCsvLayout(std::string_view sample, const CsvOptions& options, std::span<const DeclaredColumn> declared);

// Whether a header, which is not empty, shows that spaces around unquoted fields are padding.
bool HasSpaceAfterDelimiters(const CsvRecord& record);

// Fails unless the record has `width` fields, apart from empty ones after trailing delimiters.
Status CheckCsvWidth(const CsvRecord& record, size_t width);

}  // namespace tusk::text
