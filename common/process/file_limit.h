// The limit of open files, which is 1,024 in most shells.
//
// Thread: any.
#pragma once

#include <sys/resource.h>

#include <algorithm>

namespace tusk::process {

// Raises it for this process and its later children, as far as the hard limit allows.
inline void RaiseOpenFileLimit(rlim_t wanted = RLIM_INFINITY) {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = std::clamp(wanted, files.rlim_cur, files.rlim_max);
  ::setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace tusk::process
