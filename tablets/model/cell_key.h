// The key under which RocksDB stores a cell (docs/developing/formats/tablets.md). Keys sort by row, family, qualifier, and newest first.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::tablets {

// Each of these is the start of the keys of all cells in a row, a family of a row, or a column of a row.
std::string RowPrefix(std::string_view row);
std::string FamilyPrefix(std::string_view row, std::string_view family, uint32_t generation);
std::string ColumnPrefix(std::string_view row, std::string_view family, uint32_t generation, std::string_view qualifier);
// `timestamp` is not negative.
std::string CellKey(std::string column_prefix, int64_t timestamp);
// Returns a key after those of all cells of a row or column, and before those of the next.
std::string AfterPrefix(std::string_view row_or_column_prefix);

// Returns the length of the row's prefix in a key, or 0 if the key has none.
size_t RowPrefixSize(std::string_view key);

// The parts of a key. They point into it.
struct CellKeyParts {
  std::string_view row_prefix, column_prefix, family, escaped_qualifier;
  uint32_t generation = 0;
  int64_t timestamp = 0;
};
std::optional<CellKeyParts> SplitCellKey(std::string_view key, size_t row_prefix_size);
inline std::optional<CellKeyParts> SplitCellKey(std::string_view key) { return SplitCellKey(key, RowPrefixSize(key)); }

// Appends the bytes that a row's prefix or an escaped qualifier stands for.
void AppendUnescaped(std::string_view escaped, std::string* out);
std::string RowOfPrefix(std::string_view row_prefix);

}  // namespace tusk::tablets
