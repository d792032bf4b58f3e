// Aligns values in columns for a person to read.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

namespace tusk::databases {

// Returns one line for each row, in which each value is padded to its column's width and followed by `separator`.
std::vector<std::string> AlignColumns(const std::vector<std::vector<std::string>>& rows, const std::string& separator);

}  // namespace tusk::databases
