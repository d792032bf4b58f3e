// The settings of erasure coding. All can change while the NameNode runs. Thread: values.
#pragma once

#include <chrono>
#include <cstdint>

namespace tusk::dfs::namenode {

struct ErasureOptions {
  std::chrono::milliseconds min_age{8ll * 24 * 3'600'000};
  std::chrono::milliseconds reclaim_after{24 * 3'600'000};
  std::chrono::milliseconds scan_interval{60'000};
  uint64_t bandwidth = 50 << 20;     // bytes per second and node
  uint64_t packed_bytes = 64 << 10;  // blocks up to this length stay replicated
};

}  // namespace tusk::dfs::namenode
