// The records of erasure coding.
//
//   W | be64(first parity block) -> Stripe
//   C | be64(directory)          -> the name of its own policy: an index of that extended attribute
//   F                            -> StripeTotals
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/protocol/types.h"

namespace tusk::dfs::namenode {

// Stored: values are only ever added. A stripe only moves forward, and can be dropped in its first and its last state.
enum class StripeState : uint8_t {
  kEncoding,    // Its parity is being written or verified. Its data blocks do not know of it, and may change.
  kActive,      // Its members never change, and each needs one replica.
  kDissolving,  // Its members still never change, and those of files get their replicas back.
};

struct StripeMember {
  Block block;          // with the length of a replica
  uint32_t crc32c = 0;  // of the whole block; this and the next are 0 in kEncoding
  uint32_t chunk_bytes = 0;
  uint16_t replication = 0;  // of its file; 0: it is parity, or no file or snapshot has it any more
  bool is_owned() const { return replication > 0; }
  bool operator==(const StripeMember&) const = default;
};

struct Stripe {
  ErasureCode code;
  StripeState state = StripeState::kEncoding;
  int64_t deleted_ms = 0;  // when the first member was deleted; 0: none was
  // The parity blocks come last. They have consecutive ids, one generation, and the length of the longest data block.
  std::vector<StripeMember> members{};

  BlockId id() const { return members[code.data].block.id; }
  std::optional<size_t> IndexOf(BlockId block) const;
  bool operator==(const Stripe&) const = default;
};

// Sums over all stripes, with the meanings of ErasureReport, and the number of directories for each of kErasureCodes.
struct StripeTotals {
  uint64_t encoding = 0;
  uint64_t stripes = 0;
  uint64_t dissolving = 0;
  uint64_t data_bytes = 0;
  uint64_t parity_bytes = 0;
  uint64_t deleted_bytes = 0;
  uint64_t replicated_bytes = 0;
  std::array<uint64_t, kErasureCodes.size()> policies{};

  // `times` is 1 or -1.
  void Add(const Stripe& stripe, int times);
  bool operator==(const StripeTotals&) const = default;
};

inline constexpr std::string_view kStripePrefix = "W";
inline constexpr std::string_view kErasurePolicyPrefix = "C";
inline constexpr std::string_view kStripeTotalsKey = "F";
std::string StripeKey(BlockId id);
BlockId StripeKeyId(std::string_view key);
std::string ErasurePolicyKey(InodeId directory);
InodeId ErasurePolicyKeyInode(std::string_view key);

std::string Encode(const Stripe& stripe);
std::string Encode(const StripeTotals& totals);
std::optional<Stripe> DecodeStripe(BlockId id, std::string_view bytes);
std::optional<StripeTotals> DecodeStripeTotals(std::string_view bytes);

}  // namespace tusk::dfs::namenode
