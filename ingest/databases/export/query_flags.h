// The flags of `tusk sqoop eval`, `list-tables` and `list-databases`.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include "ingest/databases/sqoop/flags.h"

namespace tusk::databases {

inline constexpr Flag kEvalFlags[] = {{"query", "SQL", "Or -e: the statement, which is committed at once"}};

Result<Flags> ParseQueryFlags(std::string_view tool, const std::vector<std::string>& words);

}  // namespace tusk::databases
