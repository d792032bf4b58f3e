// The values of partition columns. A value has many spellings in directories and logs, such as 5 and 05, and one canonical text.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sqlgateway/language/hive/type.h"

namespace tusk::sql::hive {

// Returns nothing if the text is no value of the type.
std::optional<std::string> CanonicalPartitionText(const Type& type, std::string_view text);

// Compares two canonical texts with one of = <> < <= > >=. The default partition is nullopt. As in Hive, it compares
// by its name in a string column, and as NULL in other columns.
bool PartitionValueMatches(const Type& type, const std::optional<std::string>& value, std::string_view comparison,
                           const std::optional<std::string>& wanted);

}  // namespace tusk::sql::hive
