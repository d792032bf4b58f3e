// Finds a row of units, another header, totals or a note among the rows of a CSV file. The readers take such a row for data. A query
// shows that at once, but a table that `tusk load` has made would keep it.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string_view>

#include "common/text/csv_layout.h"

namespace tusk::sql::shell {

struct Heading {
  // The row, as a part of the sample.
  std::string_view text;
  bool repeats_header = false, is_first_row = false;
};

// Returns a row that repeats the header. Otherwise it returns the first of a few rows that have no number or date, and have a word in
// a column where all other rows have numbers or dates.
std::optional<Heading> FindHeading(std::string_view sample, const text::CsvLayout& layout, text::Spelling stated);

// Returns the first row that mentions a total, and has the sum of the rows above it in some column. Unlike the readers, this also
// finds subtotals, and labels such as "Total 2026".
std::optional<std::string_view> FindTotalsRow(std::string_view sample, const text::CsvLayout& layout, text::Spelling stated);

// Returns the first row if it mentions a total, and has the sum of the rows below it in some column. `text` is the whole file.
std::optional<std::string_view> FindLeadingTotals(std::string_view text, const text::CsvLayout& layout, text::Spelling stated);

// Returns the last row with numbers if it has the sums of the rows above it, whatever its label, and chance is unlikely to be the
// reason. `text` is the whole file.
std::optional<std::string_view> FindTrailingSums(std::string_view text, const text::CsvLayout& layout, text::Spelling stated);

// Returns the rows at the end that have only words in their first field, as a note has. Either an empty row sets them apart, or they
// are worded as a note, and the rows above them are not.
std::optional<std::string_view> FindFootnotes(std::string_view sample, const text::CsvLayout& layout);

}  // namespace tusk::sql::shell
