// Divides the rows of a source among connections.
//
// Invariant: every row meets exactly one condition. The first and last ranges are open, and NULL belongs to the first.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace tusk::databases {

// Returns the ascending values that cut the range from `low` to `high` into at most `parts` ranges of equal width.
std::vector<int64_t> SplitPoints(int64_t low, int64_t high, int parts);

// Returns one SQL condition more than there are `bounds`, which are ascending literals.
std::vector<std::string> SplitConditions(const std::string& column, const std::vector<std::string>& bounds);

}  // namespace tusk::databases
