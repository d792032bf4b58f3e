#include "dfs/protocol/left_over_length.h"

#include <algorithm>

namespace tusk::dfs {

std::optional<uint64_t> ProvenLength(std::span<const LeftOverReplica> replicas, bool is_any_node_absent) {
  const auto count = [&](ReplicaIntegrity wanted) { return std::ranges::count(replicas, wanted, &LeftOverReplica::integrity); };
  const bool is_proven = count(ReplicaIntegrity::kSound) > 0 || count(ReplicaIntegrity::kDoubtful) > (is_any_node_absent ? 1 : 0);
  if (!is_proven) return std::nullopt;
  return std::ranges::max(replicas, {}, &LeftOverReplica::length).length;
}

}  // namespace tusk::dfs
