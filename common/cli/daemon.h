// The life of a daemon process: start, serve until SIGTERM or SIGINT, stop in order.
//
// Thread: main, before any other thread exists (the signals are blocked here and inherited, so that only this wait sees them).
#pragma once

#include <functional>
#include <string_view>

#include "common/base/result.h"

namespace tusk::cli {

// `start` brings the daemon up and answers what brings it down; while a port or lock is held (kAlreadyExists) it is called again,
// see start_when_free.h. Returns the exit code: 0 after an orderly end, 1 when it could not start (one sentence on standard
// error). systemd is told when it serves, and when it stops (service_manager.h). A second signal during the stop ends the process at once.
int RunDaemon(std::string_view program, const std::function<Result<std::function<void()>>()>& start);

// For a `start` that waits for long: whether a signal to stop has come.
bool IsAskedToStop();

}  // namespace tusk::cli
