// INSERT INTO t VALUES (1, 'a'), (2, 'b'), ... with very many rows.
//
// The parser takes a microsecond and a kilobyte for each value. So only the first row of numbers and texts is parsed, and the analyzer reads
// them all from the text.
// Thread: any.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace tusk::sql::dialect {

struct ValueRows {
  size_t begin = 0;      // of the first row, in bytes
  size_t first_end = 0;  // behind the first row
  size_t end = 0;        // behind the last
};
// Nothing: the text is short, no such INSERT, or has other values, or anything behind its rows.
std::optional<ValueRows> FindValueRows(std::string_view text);

}  // namespace tusk::sql::dialect
