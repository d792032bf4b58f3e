// How a writer has to change its pipeline so that its open block is fully replicated again. The NameNode says so when the writer
// renews its lease.
//
// Thread: a plain value.
#pragma once

#include <cstdint>
#include <vector>

#include "dfs/protocol/types.h"

namespace tusk::dfs {

struct PipelineRepair {
  // The repair is void once the block has another generation.
  Block block;
  // These nodes are dead or have lost their replicas.
  std::vector<DataNodeId> failed{};
  // These nodes are taken out of service. They stay in the pipeline unless all additions succeed.
  std::vector<DataNodeId> leaving{};
  uint16_t additions = 0;
};

}  // namespace tusk::dfs
