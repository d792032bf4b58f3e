// The UUIDs that name tables, columns and files of deletion vectors. Thread: any.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql::tables {

// Returns the 16 bytes of a UUID of version 4.
std::string RandomUuid();

}  // namespace tusk::sql::tables
