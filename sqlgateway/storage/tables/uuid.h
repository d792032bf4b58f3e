// The UUIDs that name tables, columns and files of deletion vectors. Thread: any.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql::tables {

// Returns the 16 bytes of a UUID of version 4.
std::string RandomUuid();
// Returns the usual form of 16 bytes, with hyphens.
std::string UuidText(std::string_view bytes);

}  // namespace tusk::sql::tables
