// Hive's RegexSerDe: each line becomes a record of CSV whose fields are the groups of a regular expression. If the expression does
// not match the whole line, all of them are NULL.
//
// Thread: one at a time.
#pragma once

#include <string>

#include "sqlgateway/storage/files/text_file.h"

namespace tusk::sql::engine {

// Returns no conversion for an empty pattern. Reading fails unless the pattern has a group for each column.
files::TextConversion MatchLines(const std::string& pattern, size_t columns);

}  // namespace tusk::sql::engine
