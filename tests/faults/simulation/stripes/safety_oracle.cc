#include "tests/faults/simulation/stripes/safety_oracle.h"

#include <algorithm>
#include <map>
#include <set>

#include "common/base/try.h"
#include "tests/faults/simulation/stored_replicas.h"

namespace tusk::sim {
namespace {

using StripesById = std::map<uint64_t, dfs::BlockReport>;

template <class HasFailed>
bool IsDecodable(dfs::ErasureCode code, const MemberHolders& holders, const HasFailed& has_failed) {
  const auto is_left = [&](const std::vector<int>& nodes) { return !std::ranges::all_of(nodes, has_failed); };
  return std::ranges::count_if(holders, is_left) >= code.data;
}

// A NameNode that has just started lists a silent node as not live, but counts its replicas until it is dead.
bool HasNoticedOutage(const dfs::ClusterReport& report, const StripePlan& plan, const StripeCluster& cluster) {
  const Nanos dead_after = (plan.run.settings_in_heartbeats.at("dfs.datanode_dead_after") + 2) * plan.heartbeat;
  std::set<dfs::DataNodeId> present;
  for (const auto& [node, id] : cluster.identities()) present.insert(id);
  return std::ranges::all_of(report.nodes, [&](const dfs::NodeReport& node) {
    if (present.contains(node.node.id)) return node.live;
    return !node.live && static_cast<Nanos>(node.last_contact_ms) * kMilli > dead_after;
  });
}

Result<StripesById> AskForStripes(const OwedFiles& owed, dfs::FileSystem& fs, dfs::Admin& admin) {
  StripesById stripes;
  for (const auto& [path, owed_file] : owed.files) {
    TUSK_ASSIGN(const dfs::LocatedFile file, fs.Locate(path));
    for (const dfs::LocatedBlock& located : file.blocks) {
      if (located.stripe.id == 0 || stripes.contains(located.stripe.id)) continue;
      TUSK_ASSIGN(dfs::BlockReport stripe, admin.FindBlock(located.block.id));
      if (stripe.stripe.id != 0) stripes[located.stripe.id] = std::move(stripe);
    }
  }
  return stripes;
}

Status CompareWithDisks(const dfs::ClusterReport& report, const StripesById& stripes, const RunPlan& plan,
                        const std::vector<int>& nodes) {
  const NoPreemption at_once;
  std::map<dfs::BlockId, std::vector<int>> holders_of;
  for (const int node : nodes) {
    for (const auto& [id, replica] : FinalizedReplicasOf(node, plan)) holders_of[id].push_back(node);
  }
  uint64_t rack_dependent = 0;
  for (const auto& [id, stripe] : stripes) {
    MemberHolders holders;
    for (const dfs::BlockReport::Member& member : stripe.members) holders.push_back(holders_of[member.block.id]);
    const int margin = std::max(report.erasure.margin, stripe.stripe.margin);
    if (margin < 0) continue;
    if (!SurvivesAnyNodes(stripe.stripe.code, holders, margin))
      return Internal("stripe " + std::to_string(id) + " is said to survive " + std::to_string(margin) +
                      " failures, and does not");
    if (SpanSeveralRacks(nodes, plan) && !SurvivesAnyRack(stripe.stripe.code, holders, plan)) ++rack_dependent;
  }
  if (rack_dependent <= report.rack_dependent_stripes) return OkStatus();
  return Internal(std::to_string(rack_dependent) + " stripes would not survive the loss of a rack, and the report admits " +
                  std::to_string(report.rack_dependent_stripes));
}

}  // namespace

bool SpanSeveralRacks(const std::vector<int>& nodes, const RunPlan& plan) {
  return std::ranges::any_of(nodes, [&](int node) { return RackOf(node, plan) != RackOf(nodes.front(), plan); });
}

bool SurvivesAnyNodes(dfs::ErasureCode code, const MemberHolders& holders, int failures) {
  std::set<int> distinct;
  for (const std::vector<int>& each : holders) distinct.insert(each.begin(), each.end());
  const std::vector<int> nodes(distinct.begin(), distinct.end());
  if (failures > std::ssize(nodes)) return false;
  std::vector<int> fails(nodes.size());
  std::fill_n(fails.begin(), failures, 1);
  const auto has_failed = [&](int node) { return fails.begin()[std::ranges::find(nodes, node) - nodes.begin()] != 0; };
  do {
    if (!IsDecodable(code, holders, has_failed)) return false;
  } while (std::ranges::prev_permutation(fails).found);
  return true;
}

bool SurvivesAnyRack(dfs::ErasureCode code, const MemberHolders& holders, const RunPlan& plan) {
  for (int rack = 0; rack < plan.racks; ++rack) {
    if (!IsDecodable(code, holders, [&](int node) { return RackOf(node, plan) == rack; })) return false;
  }
  return true;
}

Result<bool> CheckReportedSafety(const StripePlan& plan, const StripeCluster& cluster, const OwedFiles& owed, dfs::FileSystem& fs,
                                 dfs::Admin& admin) {
  TUSK_ASSIGN(const dfs::ClusterReport before, admin.Report());
  if (!HasNoticedOutage(before, plan, cluster)) return false;
  TUSK_ASSIGN(const StripesById stripes, AskForStripes(owed, fs, admin));
  const Status compared = CompareWithDisks(before, stripes, plan.run, cluster.Present());
  TUSK_ASSIGN(const dfs::ClusterReport after, admin.Report());
  if (after.erasure != before.erasure || after.rack_dependent_stripes != before.rack_dependent_stripes) return false;
  TUSK_TRY(compared);
  return true;
}

}  // namespace tusk::sim
