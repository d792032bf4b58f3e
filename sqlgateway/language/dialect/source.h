// A parsed text: its syntax tree, and what is needed to interpret the tree's locations and placeholders.
//
// Thread: any, once it is made.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/language/dialect/value_rows.h"

namespace tusk::sql::dialect {

struct Source {
  SyntaxTree tree;
  std::string text{};
  // What FROM 'dfs:///a.csv' names. The tree has placeholders, see file_names.h.
  std::vector<std::string> files{};
  // The number of characters that the client has sent before the text.
  size_t offset = 0;
  // The rows of a long INSERT, of which the tree has only the first. They are empty for other statements.
  ValueRows rows{};
  // See query_extensions.h.
  bool has_extensions = false;

  std::string_view skipped_rows() const { return std::string_view(text).substr(rows.begin, rows.end - rows.begin); }
  // Returns the position for an error message, or 0 for a negative location.
  size_t PositionOf(int location) const;
  // Returns an empty text for an ordinary name.
  std::string_view FileOf(std::string_view placeholder) const;
};

}  // namespace tusk::sql::dialect
