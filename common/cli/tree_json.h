// A command's tree as JSON. It is what `tusk help --json` prints, and how `tusk` learns the flags of the programs that it hands over to.
//
// Thread: main only.
#pragma once

#include <string>
#include <vector>

#include "common/cli/command_tree.h"

namespace tusk::cli {

// A program that gets the arguments `--describe-command NAME` calls PrintTree for `tusk NAME`, and does nothing else.
inline constexpr char kDescribeFlag[] = "--describe-command";
inline bool AsksToDescribe(const std::vector<std::string>& arguments) {
  return arguments.size() == 2 && arguments[0] == kDescribeFlag;
}

// Returns the exit code.
int PrintTree(const CommandTree& tree);

}  // namespace tusk::cli
