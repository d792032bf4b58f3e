// Erasure coding as clients see it: the policies of directories, and the state of a block's stripe.
//
// A stripe is `data` whole blocks, usually of several files, and `parity` blocks that are computed from them with a Reed-Solomon
// code. Any `data` of these members give all the others.
//
// Thread: values and pure functions.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::dfs {

struct ErasureCode {
  uint8_t data = 0;
  uint8_t parity = 0;
  bool encodes() const { return parity > 0; }
  size_t members() const { return size_t{data} + parity; }
  auto operator<=>(const ErasureCode&) const = default;
};

// As a policy, this keeps a directory replicated below one that is encoded.
inline constexpr ErasureCode kReplicated{};
inline constexpr std::array<ErasureCode, 2> kErasureCodes{{{3, 2}, {6, 3}}};
inline constexpr size_t kMaxParity = 3;

// A directory's own policy is this extended attribute, with the policy's name as its value.
inline constexpr std::string_view kErasurePolicyAttribute = "system.tusk.erasure_coding";

// Returns "RS-6-3", or "REPLICATION".
std::string Name(ErasureCode code);
// Takes these names in any letter case, and also "RS(6,3)" and HDFS's "RS-6-3-1024k". kInvalidArgument lists the policies.
Result<ErasureCode> ParseErasurePolicy(std::string_view name);

struct ErasurePolicy {
  ErasureCode code;
  std::string directory{};  // the nearest one that has a policy of its own; empty: there is none
  bool operator==(const ErasurePolicy&) const = default;
};

struct StripeStatus {
  uint64_t id = 0;  // that of its first parity block; 0: the block is in no stripe
  ErasureCode code{};
  // How many more DataNodes may fail before the stripe cannot be decoded. It is -1 if that has happened.
  int8_t margin = 0;
  bool is_dissolving = false;  // its blocks are getting their replicas back
  bool operator==(const StripeStatus&) const = default;
};

// The whole cluster's figures. Stripes that are dissolving count until their parity is deleted.
struct ErasureReport {
  uint64_t policies = 0;  // directories with a policy that encodes
  uint64_t stripes = 0;
  uint64_t data_bytes = 0;        // of encoded blocks that files or snapshots have
  uint64_t parity_bytes = 0;      // as stored
  uint64_t deleted_bytes = 0;     // of deleted blocks that their stripes still need
  uint64_t replicated_bytes = 0;  // what `data_bytes` would take with their files' replication
  uint64_t encoding = 0;          // stripes that are being written or verified; they are not among `stripes`
  uint64_t dissolving = 0;
  uint64_t degraded = 0;  // stripes that can be decoded, but survive fewer failures than they have parity blocks
  uint64_t lost = 0;      // stripes that cannot be decoded
  int8_t margin = 0;      // the lowest of any stripe, as in StripeStatus; meaningless without stripes
  // Blocks that are old enough and still replicated, as far as the NameNode has looked, and why they stay so.
  uint64_t waiting_bytes = 0;
  bool is_counting = false;  // it has not yet looked everywhere, so more may wait
  std::string obstacle{};    // a sentence with the remedy; empty: nothing keeps blocks from being encoded

  uint64_t stored_bytes() const { return data_bytes + parity_bytes + deleted_bytes; }
  // This is negative if the files had a single replica.
  int64_t saved_bytes() const { return static_cast<int64_t>(replicated_bytes) - static_cast<int64_t>(stored_bytes()); }
  bool operator==(const ErasureReport&) const = default;
};

}  // namespace tusk::dfs
