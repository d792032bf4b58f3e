// The reuse of a task host, which saves a series of short jobs the start of their binary.
//
// A job asks for it with an argument. When such a job ends, the TaskTracker sends the host `exit` instead of killing it. The host
// ends the job's processes and answers `ready`. Its next `launch` belongs to another job of the same user with the same binary.
// A sandbox is made for one job, so the hosts of a secured cluster are never reused.
//
// Thread: constants.
#pragma once

#include <string_view>

namespace tusk::mr {

inline constexpr std::string_view kReuseHostArgument = "tusk.reuse_host";

}  // namespace tusk::mr
