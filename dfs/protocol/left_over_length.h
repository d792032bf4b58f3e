// The length of an open block whose replicas are all left over, that is, written by DataNodes that have restarted since.
//
// Only its checksums tell how long such a replica is, and damage makes it look shorter, as a torn write does. Readers, the
// NameNode and lease recovery therefore share one rule for when its length may be believed.
// Thread: pure function.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

namespace tusk::dfs {

// These numbers are sent in messages. An earlier release sends 0.
enum class ReplicaIntegrity : uint8_t {
  kSound = 0,
  // It ends at a mismatch that may be a torn write, or damage to the bytes of its last sync.
  kDoubtful = 1,
  // Bytes that were synced are wrong or missing.
  kDamaged = 2,
};

inline ReplicaIntegrity IntegrityFromWire(uint8_t number) {
  return number <= 1 ? static_cast<ReplicaIntegrity>(number) : ReplicaIntegrity::kDamaged;
}

struct LeftOverReplica {
  uint64_t length = 0;
  ReplicaIntegrity integrity = ReplicaIntegrity::kSound;
};

// Returns the longest length, if it is known to cover every synced byte. That needs one sound replica, or two doubtful ones. One
// doubtful replica is enough only if no other node of the block is absent, because a power cut commonly leaves just that.
std::optional<uint64_t> ProvenLength(std::span<const LeftOverReplica> replicas, bool is_any_node_absent);

}  // namespace tusk::dfs
