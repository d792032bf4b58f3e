// Recognizes an INSERT of one row of parameters, which drivers run once for each row of a batch, and writes the statement that
// inserts many such rows at once.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::dialect {

// INSERT INTO table (columns) VALUES (...), whose values are parameters and constants, with or without casts.
struct ParameterRow {
  // The text before VALUES.
  std::string head{};
  // The row without its parentheses, where each $N has become the column tusk_pN.
  std::string values{};
  // The highest N.
  size_t parameters = 0;
};

// Returns nothing for any other statement, such as one with a function, a query, ON CONFLICT or RETURNING.
std::optional<ParameterRow> FindParameterRow(std::string_view text);

// In the result, $N is an array with the values of the original's $N. They are cast to `types[N - 1]`, unless that is empty.
std::string InsertOfArrays(const ParameterRow& row, const std::vector<std::string>& types);

}  // namespace tusk::sql::dialect
