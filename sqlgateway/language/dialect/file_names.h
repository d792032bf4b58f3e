// FROM 'dfs:///a/*.csv': PostgreSQL's grammar has no text where a table's name stands. So the text is replaced by a name of the same length, a placeholder,
// and the Writer puts the text back: such a statement is then like any other.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::dialect {

// The name that stands for the file with this number; no user can have it by chance.
std::string FilePlaceholder(size_t number);
// Returns the file for which a name stands, or an empty text for an ordinary name.
std::string_view FileOfPlaceholder(const std::vector<std::string>& files, std::string_view name);

// If a text behind FROM, JOIN or a comma begins at this position (characters from 1, as the parser's error has it), replaces it and notes what it said.
bool ReplaceFileName(std::string* text, size_t position, std::vector<std::string>* files);

}  // namespace tusk::sql::dialect
