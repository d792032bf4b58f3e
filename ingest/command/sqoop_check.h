// Checks a command line of `tusk sqoop` without running it, for programs that will run it later.
//
// Errors: kInvalidArgument, which never repeats a value.
// Thread: a pure function.
#pragma once

#include <string>
#include <vector>

#include "common/base/status.h"

namespace tusk::databases {

// The first word is the tool, which must be one of Sqoop's own. Options files must have been expanded.
Status CheckSqoopWords(const std::vector<std::string>& words);

}  // namespace tusk::databases
