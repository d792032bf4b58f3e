// Tells a path that leads to nothing from a lookup that failed. Thread: a pure function.
#pragma once

#include "common/base/result.h"

namespace tusk::dfs {

// Returns whether a Stat or Open with this status found a file. A name that is missing, hidden from the caller, or behind a loop of
// symlinks is not found. Any other failure says nothing about the path, and stays an error.
inline Result<bool> WasFound(const Status& status) {
  switch (status.code()) {
    case Code::kOk: return true;
    case Code::kNotFound:
    case Code::kNotADirectory:
    case Code::kPermissionDenied:
    case Code::kInvalidArgument: return false;
    default: return status;
  }
}

}  // namespace tusk::dfs
