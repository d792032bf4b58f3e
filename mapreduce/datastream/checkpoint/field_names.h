// The names of fields in the texts of StoredType, as in "(count: int64, total: int64)". Earlier releases stored none.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::stream {

// What is left describes only the bytes. A Row of Python is stored with its names, so it keeps them.
std::string WithoutFieldNames(std::string_view type);

// Leaves out what follows the names of sets and maps in braces.
std::string WithoutElementTypes(std::string_view type);

// Returns the name of a field that both types have, but in different places. A field may get a new name where it is.
std::optional<std::string> FindMovedField(std::string_view stored, std::string_view now);

}  // namespace tusk::stream
