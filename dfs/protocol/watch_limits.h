// What a client and the NameNode agree on about watches (WatchPathsRequest in namenode.capnp).
#pragma once

#include <chrono>
#include <cstddef>

namespace tusk::dfs {

inline constexpr size_t kMaxPathsOfWatch = 10'000;
inline constexpr std::chrono::seconds kWatchHoldTime{2};

}  // namespace tusk::dfs
