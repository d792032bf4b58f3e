// Dates that can be read in one way only, whatever the others of their column are. Thread: pure function.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::load {

// 2026/12/31, 2026.12.31, 31 Dec 2026, 31-DEC-2026 or December 31, 2026 as 2026-12-31, with the time that follows. Nothing: it is none of these.
std::optional<std::string> IsoDateOf(std::string_view text);

}  // namespace tusk::sql::load
