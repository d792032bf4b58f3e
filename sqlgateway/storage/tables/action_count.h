// A log entry that was cut at the end of a line is valid by the protocol, and would read as a smaller change. So Tusk's
// commitInfo, which is the first line, says how many actions follow it. Other engines ignore the member, and do not write it.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sqlgateway/storage/tables/action.h"

namespace tusk::sql::tables {

inline constexpr std::string_view kActionCountMember = "tuskActions";

void AppendCountingLine(const CommitInfo& info, size_t following_actions, std::string* lines);
// Returns 0 if the line of a commitInfo has no count.
size_t ActionCountOf(std::string_view line);

}  // namespace tusk::sql::tables
