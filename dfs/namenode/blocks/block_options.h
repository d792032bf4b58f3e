// The settings of blocks and DataNodes. Some change while the NameNode runs (BlockManager::Change): who goes by them refers to
// them. Thread: namespace loop.
#pragma once

#include <chrono>
#include <cstdint>

namespace tusk::dfs::namenode {

struct BlockOptions {
  uint32_t min_replication = 1;
  uint32_t streams = 4;  // copies out of a node, and into it, at a time
  std::chrono::milliseconds heartbeat{1000};
  std::chrono::milliseconds dead_after{10'000};
  std::chrono::milliseconds pending_timeout{60'000};
  std::chrono::milliseconds unknown_grace{7ll * 24 * 3'600'000};  // dfs.unknown_block_grace
  uint64_t repair_bandwidth = 64 << 20;                           // bytes per second and node while clients use it; 0: no limit
  uint64_t balance_bandwidth = 20 << 20;                          // bytes per second and node
  double balance_threshold = 10;                                  // percent
  bool balance = true;
  uint64_t seed = 0;
  std::chrono::milliseconds repair_delay{600'000};  // ec.repair_delay
};

}  // namespace tusk::dfs::namenode
