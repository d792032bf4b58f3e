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

// Returns the distinct values that cut a sorted sample into at most `parts` ranges with equally many values.
std::vector<std::string> Quantiles(const std::vector<std::string>& sample, int parts);

// Returns one SQL condition more than there are `bounds`, which are literals. Without bounds, the condition is empty.
std::vector<std::string> SplitConditions(const std::string& column, const std::vector<std::string>& bounds);

// Joins conditions, of which any may be empty.
std::string AllOf(const std::vector<std::string>& conditions);

}  // namespace tusk::databases
