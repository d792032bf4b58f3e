// Recognizes the parts of a report that fit its columns, but are no data: a header of years or months, and totals with the notes
// below them.
//
// Thread: pure functions.
#pragma once

#include <span>
#include <string_view>

#include "common/text/csv_layout.h"

namespace tusk::text {

// A row of totals is recognized if at most this much text follows it.
inline constexpr size_t kMaxNoteBytes = 64 << 10;

// Whether the first record has years or dates in columns where the others have other numbers.
bool MayHaveHeaderOfPeriods(std::span<const CsvRecord> records);

// Whether the text has a word such as Total or Subtotal.
bool MentionsTotal(std::string_view text);
// Whether the record has only a label such as Total, and numbers or dates after it.
bool IsLabeledAsTotal(const CsvRecord& record);
// Whether these records, which end a file, are only empty rows, notes and statistics such as an average.
bool HasOnlyNotes(std::string_view records, const CsvLayout& layout);

// Returns the value of the option skip_footer that leaves out this end of a file.
size_t CountFooterLines(std::string_view footer);

}  // namespace tusk::text
