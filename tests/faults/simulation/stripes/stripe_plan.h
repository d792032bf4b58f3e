// The cluster, the settings and the code of one simulated history of stripes, drawn from its seed.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>

#include "dfs/protocol/erasure_code.h"
#include "tests/faults/simulation/kernel/scheduler.h"
#include "tests/faults/simulation/run_plan.h"

namespace tusk::sim {

struct StripePlan {
  RunPlan run;
  int namenodes = 1;
  Nanos heartbeat = 0;  // The DFS's timeouts and the faults are multiples of this.
  dfs::ErasureCode code;
  // Some directories get the other code, for which the cluster may be too small.
  bool mixes_codes = false;
  // The lowest number of parity blocks that a stripe of this history can have.
  int tolerated_losses = 0;
  uint64_t block_bytes = 0;
  uint64_t packed_bytes = 0;  // Blocks up to this length stay replicated.
  bool has_rot = false;
  bool reclaims_soon = false;  // Otherwise a stripe may keep a deleted member to the end.
  int rounds = 2;
  int archive_nodes = 0;           // The last disk of so many DataNodes is of the type ARCHIVE.
  bool keeps_racks_short = false;  // A round may end with too few nodes in some racks for the rule of placement.
  int round_after_fast_clock = 0;  // The leader's clock is ahead for a moment before this round; 0: never.

  std::string Describe() const;
};

StripePlan DrawStripePlan(uint64_t seed);

}  // namespace tusk::sim
