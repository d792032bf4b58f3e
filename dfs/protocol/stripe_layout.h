// Where the members of a stripe can be read, as the NameNode tells a DataNode (StripeLayout of datanode.capnp).
//
// Thread: values and pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/protocol/datanode.capnp.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs {

struct StripeLayout {
  struct Member {
    Block block;
    uint32_t crc32c = 0;
    uint32_t chunk_bytes = 0;
    std::vector<DataNodeInfo> nodes{};
    std::string token{};
    bool is_last_resort = false;  // its nodes are silent or slow, or their replicas are damaged
  };
  ErasureCode code;
  std::vector<Member> members;  // the parity blocks last

  BlockId id() const { return members[code.data].block.id; }
  // The parity blocks have this length, and shorter members count as padded with zeros.
  uint64_t length() const { return members.back().block.length; }
};

void ToWire(const StripeLayout& from, wire::StripeLayout::Builder to);
// kInvalidArgument: the code is unknown, or the members do not fit it.
Result<StripeLayout> FromWire(wire::StripeLayout::Reader from);

}  // namespace tusk::dfs
