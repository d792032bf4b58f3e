// Keeps a missing local file that an operation needs from being taken for the absence of what the operation is about.
//
// Callers act on kNotFound: they create a table again, or send rows again. So only the owner of that thing may say it, and a missing
// token, certificate or temporary directory must not. Thread: a pure function.
#pragma once

#include "common/base/status.h"

namespace tusk {

// Returns kIoError in place of kNotFound and kNotADirectory, and any other status as it is.
inline Status AsLocalFailure(const Status& status) {
  const bool says_absent = status.code() == Code::kNotFound || status.code() == Code::kNotADirectory;
  return says_absent ? IoError(status.message()) : status;
}

}  // namespace tusk
