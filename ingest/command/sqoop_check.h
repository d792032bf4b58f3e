// Checks a command line of `tusk sqoop` without running it, for programs that will run it later.
//
// Errors: kInvalidArgument, which never repeats a value.
// Thread: a pure function.
#pragma once

#include <string>
#include <vector>

#include "common/base/status.h"

namespace tusk::databases {

// The first word is the tool, which must be one of Sqoop's own. Flags are not checked if some are in an options file.
Status CheckSqoopWords(const std::vector<std::string>& words);

}  // namespace tusk::databases
