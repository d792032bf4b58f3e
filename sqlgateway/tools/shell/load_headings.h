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

// Returns the rows at the end that an empty row sets apart, and that have only words in their first field, as a note has.
std::optional<std::string_view> FindFootnotes(std::string_view sample, const text::CsvLayout& layout);

}  // namespace tusk::sql::shell
