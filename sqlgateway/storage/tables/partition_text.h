// Values of partition columns as the log has them: text, in a form for each type that all readers know. Thread: pure functions.
//
// Source: the Delta transaction log protocol, "Partition Value Serialization".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::tables {

// From the text of a value as SQL writes it, for a column of this (Delta's) type. Times with a zone become UTC, as those without one are taken to be.
// The empty text is NULL, of every type. kInvalidArgument: the log has no form for it, such as an infinite date.
Result<std::optional<std::string>> PartitionText(std::string_view type, std::string_view value);

}  // namespace tusk::sql::tables
