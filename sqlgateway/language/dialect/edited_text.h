// Parses a text after replacing parts of it, so that locations and errors still refer to what the client has written.
//
// Errors: those of SyntaxTree::Parse. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

// The bytes from `begin` up to `end` are replaced by `text`.
struct TextEdit {
  size_t begin = 0, end = 0;
  std::string text{};
};

// The edits are in the order of the text, and do not overlap. A place within a replacement counts as the start of what it replaces.
Result<SyntaxTree> ParseEdited(const std::string& text, const std::vector<TextEdit>& edits);

}  // namespace tusk::sql::dialect
