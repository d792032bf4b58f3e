// A NameNode that has just become active may not yet know the replicas of the newest blocks, which then look missing. This waits until
// it knows them.
//
// Thread: main.
#pragma once

#include <chrono>
#include <functional>

#include "dfs/client/admin.h"

namespace tusk::dfs::shell {

// Returns the epoch of a NameNode that has heard twice from each live DataNode since the call. A DataNode sends the reports that are
// due between two heartbeats. With `awaits_dead`, nodes that count as dead get a few seconds to register again.
// kUnavailable: that has not happened within 30 seconds.
Result<uint64_t> AwaitLateReports(Admin& admin, bool awaits_dead, const std::function<void(std::chrono::milliseconds)>& sleep);

}  // namespace tusk::dfs::shell
