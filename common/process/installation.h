// Finds the programs and shared libraries of the installation, or build directory, that this program belongs to.
//
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::process {

inline constexpr char kLibraryPathVariable[] = "LD_LIBRARY_PATH";

// Returns the path of one of Tusk's programs, or kNotFound with a message that says how to get the program.
Result<std::string> FindTuskProgram(std::string_view name);

// Returns the LD_LIBRARY_PATH for a copy of a job's program, whose own search path is relative to where it was installed. The
// result includes this process's LD_LIBRARY_PATH.
std::string LibraryPathForCopies();

}  // namespace tusk::process
