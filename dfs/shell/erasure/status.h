// What `tusk ec status` says of the cluster and of a tree, and whether a cluster is large enough for a policy.
//
// Thread: values and pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>

#include "common/base/json_writer.h"
#include "dfs/client/admin.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

// A stripe has each member on a node of its own, and one more node must be free for repairs.
inline size_t NodesNeeded(ErasureCode code) { return code.members() + 1; }
// With two racks, one would have more members than a stripe can lose.
inline constexpr size_t kFewestRacks = 3;

// The DataNodes that are live and in service.
struct UsableNodes {
  size_t nodes = 0, racks = 0;
  bool has_too_few_racks() const { return racks > 1 && racks < kFewestRacks; }
};
UsableNodes CountUsableNodes(const ClusterReport& report);
// Returns why such a cluster cannot encode, with the remedy, or nothing if it can.
std::string WhyTooSmall(UsableNodes usable, ErasureCode code);

std::string AgeText(std::chrono::milliseconds age);  // "8d", as a setting is written
std::string MarginText(int margin);                  // "survives 2 more failures"
std::string ErasureReportText(const ClusterReport& cluster);
void AddErasureReport(const ClusterReport& cluster, JsonWriter& json);  // to the object that is open

// The settings that decide which blocks are encoded.
struct EncodingRules {
  std::chrono::milliseconds min_age{};
  uint64_t packed_block_bytes = 0;
};

// Adds up the blocks of a tree.
class TreeEncoding {
 public:
  TreeEncoding(EncodingRules rules, int64_t now_ms) : rules_(rules), now_ms_(now_ms) {}

  void AddFile(const LocatedFile& file, ErasureCode policy);
  // Stripes also have blocks of other trees, so the parity is this tree's share of it.
  ErasureReport Report() const;
  std::string Text() const;
  void AddToJson(JsonWriter& json) const;

  bool has_policy() const { return !policies_.empty(); }
  // The policies that some file of the tree has.
  const std::set<ErasureCode>& policies() const { return policies_; }
  void set_obstacle(std::string obstacle) { sums_.obstacle = std::move(obstacle); }
  // Only the NameNode knows where the parity lies, and it counts for the whole cluster.
  void set_rack_dependent_stripes(uint64_t stripes) { rack_dependent_stripes_ = stripes; }

 private:
  uint64_t& ReasonToStay(const FileStatus& file, const Block& block, ErasureCode policy);
  uint64_t UnencodedBytes() const;

  const EncodingRules rules_;
  const int64_t now_ms_;
  ErasureReport sums_;
  std::unordered_map<uint64_t, StripeStatus> stripes_;
  std::map<ErasureCode, uint64_t> encoded_bytes_;
  std::set<ErasureCode> policies_;
  uint64_t no_policy_bytes_ = 0, many_replicas_bytes_ = 0, small_bytes_ = 0, young_bytes_ = 0, hidden_bytes_ = 0;
  uint64_t rack_dependent_stripes_ = 0;
  // The fewest further failures that any block of the kind survives.
  std::optional<int> encoded_margin_, replicated_margin_;
};

}  // namespace tusk::dfs::shell
