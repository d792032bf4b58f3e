// Reads TABLE or SCHEMA.TABLE where it is given outside a statement: in a flag, a setting or an argument of a function.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

enum class UnquotedName { kAsWritten, kLowerCase };

struct QualifiedTableName {
  std::optional<std::string> schema;
  std::string table;
};

// A name that stands wholly in double quotes is read as in SQL. In any other name, quotes are ordinary characters.
std::string UnquoteName(std::string_view written, UnquotedName unquoted);
// Splits at the first dot outside such quotes. Either name can be empty.
QualifiedTableName SplitQualifiedName(std::string_view written, UnquotedName unquoted);

}  // namespace tusk::text
