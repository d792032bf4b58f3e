#include "tests/faults/simulation/stripes/disk_audit.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <vector>

#include "common/base/try.h"
#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/stored_replicas.h"
#include "tests/faults/simulation/stripes/reference_parity.h"
#include "tests/faults/simulation/stripes/safety_oracle.h"

namespace tusk::sim {
namespace {

using dfs::BlockId;

std::string NameOfBlock(BlockId id) { return "block " + std::to_string(id.value()); }

Status ExpectFigure(const std::string& what, uint64_t reported, uint64_t found) {
  if (reported == found) return OkStatus();
  return Internal("the report has " + std::to_string(reported) + " " + what + " instead of " + std::to_string(found));
}

class DiskAudit {
 public:
  DiskAudit(const StripePlan& plan, const StripeCluster& cluster, const OwedFiles& owed)
      : plan_(plan), cluster_(cluster), owed_(owed) {}

  Status AskNameNode(dfs::FileSystem& fs, dfs::Admin& admin);
  Status Check(const dfs::ErasureReport& report);

 private:
  // A block as one file has it. Snapshots may have more or less of it than the file itself.
  struct Use {
    std::string path;
    dfs::LocatedBlock located;
  };
  struct Copy {
    int node = 0;
    dfs::Generation generation;
    std::string bytes;
  };

  Status ReadDisks();
  Status CheckContent(const Use& use) const;
  Status CheckReplicas(BlockId id, const std::vector<Use>& uses) const;
  Status CheckPlaces(const dfs::BlockReport& stripe) const;
  Status CheckStripe(const dfs::BlockReport& stripe, dfs::ErasureReport& totals) const;
  Status CheckPolicies() const;
  const std::vector<Copy>& CopiesOf(BlockId id) const;

  const StripePlan& plan_;
  const StripeCluster& cluster_;
  const OwedFiles& owed_;
  std::map<BlockId, std::vector<Use>> uses_;
  std::map<uint64_t, dfs::BlockReport> stripes_;
  std::set<BlockId> members_;
  std::map<BlockId, std::vector<Copy>> copies_;
};

Status DiskAudit::AskNameNode(dfs::FileSystem& fs, dfs::Admin& admin) {
  for (const auto& [path, owed] : owed_.files) {
    TUSK_ASSIGN(const dfs::LocatedFile file, fs.Locate(path));
    uint64_t length = 0;
    for (const dfs::LocatedBlock& located : file.blocks) {
      length += located.block.length;
      uses_[located.block.id].push_back({path, located});
      if (located.stripe.id == 0 || stripes_.contains(located.stripe.id)) continue;
      TUSK_ASSIGN(dfs::BlockReport stripe, admin.FindBlock(located.block.id));
      if (stripe.stripe != located.stripe) {
        return Internal("the stripe of " + NameOfBlock(located.block.id) + " keeps changing: its margin is " +
                        std::to_string(located.stripe.margin) + ", and then " + std::to_string(stripe.stripe.margin));
      }
      for (const dfs::BlockReport::Member& member : stripe.members) {
        if (!members_.insert(member.block.id).second) return Internal(NameOfBlock(member.block.id) + " is in two stripes");
      }
      stripes_[located.stripe.id] = std::move(stripe);
    }
    if (length != owed.bytes->size()) return Internal(path + " has " + std::to_string(length) + " bytes");
  }
  return OkStatus();
}

Status DiskAudit::ReadDisks() {
  const NoPreemption at_once;
  for (const int node : cluster_.Present()) {
    const auto leak = [node](BlockId id, const std::string& why) {
      return Internal("node " + std::to_string(node) + " keeps " + NameOfBlock(id) + ", " + why);
    };
    const StoredReplicas unfinished = UnfinishedReplicasOf(node, plan_.run);
    if (!unfinished.empty()) return leak(unfinished.begin()->first, "which is unfinished");
    for (const auto& [id, replica] : FinalizedReplicasOf(node, plan_.run)) {
      if (!uses_.contains(id) && !members_.contains(id)) return leak(id, "which is in no file and no stripe");
      TUSK_ASSIGN(const std::string file, storage::ReadFile(MachineDisk::Of(node).disk(), replica.data.path));
      copies_[id].push_back({node, replica.generation, file.substr(replica.data.begin, replica.data.size())});
    }
  }
  return OkStatus();
}

const std::vector<DiskAudit::Copy>& DiskAudit::CopiesOf(BlockId id) const {
  static const std::vector<Copy> kNoCopies;
  const auto copies = copies_.find(id);
  return copies == copies_.end() ? kNoCopies : copies->second;
}

Status DiskAudit::CheckContent(const Use& use) const {
  const dfs::Block& block = use.located.block;
  const std::string_view bytes = std::string_view(*owed_.files.at(use.path).bytes).substr(use.located.offset, block.length);
  for (const Copy& copy : CopiesOf(block.id)) {
    if (copy.generation == block.generation && copy.bytes.starts_with(bytes)) continue;
    return Internal("node " + std::to_string(copy.node) + " has " + NameOfBlock(block.id) + " of " + use.path +
                    (copy.generation == block.generation ? " with wrong bytes" : " in another generation"));
  }
  return OkStatus();
}

// A block that a snapshot has may keep the replicas that its file had at some time.
Status DiskAudit::CheckReplicas(BlockId id, const std::vector<Use>& uses) const {
  size_t least = static_cast<size_t>(plan_.run.replication), most = least;
  for (const Use& use : uses) {
    const size_t replication = owed_.files.at(use.path).replication;
    if (!IsInSnapshot(use.path)) least = replication;
    most = std::max(most, IsInSnapshot(use.path) ? plan_.code.parity + size_t{2} : replication);
  }
  const size_t found = CopiesOf(id).size();
  if (found >= least && found <= most) return OkStatus();
  return Internal(NameOfBlock(id) + " of " + uses.front().path + " is in no stripe, and on " + std::to_string(found) + " disks");
}

// Only racks with too few nodes excuse a second replica of a member.
Status DiskAudit::CheckPlaces(const dfs::BlockReport& stripe) const {
  const dfs::ErasureCode code = stripe.stripe.code;
  const auto wrong = [&](const std::string& what) { return Internal("stripe " + std::to_string(stripe.stripe.id) + " " + what); };
  const size_t most_copies =
      cluster_.CanHold(cluster_.Present(), code) || !SpanSeveralRacks(cluster_.Present(), plan_.run) ? 1 : 2;
  MemberHolders holders;
  for (const dfs::BlockReport::Member& member : stripe.members) {
    const std::vector<Copy>& copies = CopiesOf(member.block.id);
    if (copies.empty() || copies.size() > most_copies)
      return wrong("has " + NameOfBlock(member.block.id) + " on " + std::to_string(copies.size()) + " disks");
    std::ranges::transform(copies, std::back_inserter(holders.emplace_back()), &Copy::node);
  }
  if (!SurvivesAnyNodes(code, holders, code.parity)) return wrong("does not survive as many failures as it has parity blocks");
  if (SpanSeveralRacks(cluster_.Present(), plan_.run) && !SurvivesAnyRack(code, holders, plan_.run))
    return wrong("does not survive the loss of a rack");
  return OkStatus();
}

Status DiskAudit::CheckStripe(const dfs::BlockReport& stripe, dfs::ErasureReport& totals) const {
  const dfs::ErasureCode code = stripe.stripe.code;
  const auto wrong = [&](const std::string& what) { return Internal("stripe " + std::to_string(stripe.stripe.id) + " " + what); };
  if (stripe.members.size() != code.members()) return wrong("has " + std::to_string(stripe.members.size()) + " members");
  if (stripe.stripe.margin != code.parity) return wrong("is said to have a margin of " + std::to_string(stripe.stripe.margin));
  TUSK_TRY(CheckPlaces(stripe));
  std::vector<std::string> data;
  for (size_t index = 0; index < stripe.members.size(); ++index) {
    const dfs::BlockReport::Member& member = stripe.members[index];
    const std::string name = NameOfBlock(member.block.id);
    const std::vector<Copy>& copies = CopiesOf(member.block.id);
    const Copy& copy = copies.front();
    if (copy.bytes != copies.back().bytes) return wrong("has different replicas of " + name);
    if (copy.generation != member.block.generation || copy.bytes.size() != member.block.length)
      return wrong("has " + name + " in another generation or length than the disk");
    if (index >= code.data) {
      if (copy.bytes != ReferenceParity(data, index)) return wrong("has wrong parity in " + name);
      totals.parity_bytes += copy.bytes.size();
      continue;
    }
    data.push_back(copy.bytes);
    if (member.is_deleted == uses_.contains(member.block.id)) return wrong("is wrong about whether " + name + " is deleted");
    if (member.is_deleted && plan_.reclaims_soon) return wrong("keeps the deleted " + name);
    (member.is_deleted ? totals.deleted_bytes : totals.data_bytes) += copy.bytes.size();
  }
  return OkStatus();
}

// Which short blocks are similar enough for a stripe is the product's choice, so only nearly full ones are counted.
Status DiskAudit::CheckPolicies() const {
  const std::vector<int> present = cluster_.Present();
  std::map<std::string, size_t> waiting;  // by the directory of the policy
  for (const auto& [id, uses] : uses_) {
    const auto use = std::ranges::find_if(uses, [](const Use& one) { return !IsInSnapshot(one.path) && !IsInTrash(one.path); });
    if (use == uses.end()) continue;
    const dfs::ErasurePolicy policy = owed_.PolicyOf(use->path);
    const dfs::StripeStatus& stripe = use->located.stripe;
    if (stripe.id != 0 && stripe.code != policy.code)
      return Internal(use->path + " stays encoded with " + dfs::Name(stripe.code) + " against its policy");
    const bool is_due = stripe.id == 0 && policy.code.encodes() && 3 * use->located.block.length >= 2 * plan_.block_bytes &&
                        owed_.files.at(use->path).replication <= policy.code.parity + 1 &&
                        present.size() > policy.code.members() && cluster_.CanHold(present, policy.code);
    if (is_due && ++waiting[policy.directory] >= policy.code.data)
      return Internal("enough blocks for a stripe stay replicated in " + policy.directory);
  }
  return OkStatus();
}

Status DiskAudit::Check(const dfs::ErasureReport& report) {
  TUSK_TRY(CheckPolicies());
  TUSK_TRY(ReadDisks());
  for (const auto& [id, uses] : uses_) {
    for (const Use& use : uses) TUSK_TRY(CheckContent(use));
    if (!members_.contains(id)) TUSK_TRY(CheckReplicas(id, uses));
  }
  dfs::ErasureReport totals;
  for (const auto& [id, stripe] : stripes_) TUSK_TRY(CheckStripe(stripe, totals));
  const auto policies = std::ranges::count_if(owed_.policies, [](const auto& policy) { return policy.second.encodes(); });
  TUSK_TRY(ExpectFigure("policies", report.policies, static_cast<uint64_t>(policies)));
  TUSK_TRY(ExpectFigure("stripes", report.stripes, stripes_.size()));
  TUSK_TRY(ExpectFigure("bytes of data", report.data_bytes, totals.data_bytes));
  TUSK_TRY(ExpectFigure("bytes of parity", report.parity_bytes, totals.parity_bytes));
  return ExpectFigure("deleted bytes", report.deleted_bytes, totals.deleted_bytes);
}

}  // namespace

Status CheckReportIsCalm(const dfs::ClusterReport& report, const StripeCluster& cluster) {
  if (report.safe_mode) return Internal("the NameNode is in safe mode: " + report.safe_mode_reason);
  std::set<dfs::DataNodeId> live;
  for (const dfs::NodeReport& node : report.nodes) {
    if (!node.live) continue;
    live.insert(node.node.id);
    if (node.admin != dfs::NodeAdminState::kInService) return Internal(node.node.name + " is out of service");
  }
  for (const int node : cluster.Present()) {
    const auto identity = cluster.identities().find(node);
    if (!cluster.IsUp(node) || live.erase(identity->second) == 0)
      return Internal("node " + std::to_string(node) + " is not live");
  }
  TUSK_TRY(ExpectFigure("live nodes that are gone", live.size(), 0));
  TUSK_TRY(ExpectFigure("lost stripes", report.erasure.lost, 0));
  TUSK_TRY(ExpectFigure("missing blocks", report.missing, 0));
  TUSK_TRY(ExpectFigure("degraded stripes", report.erasure.degraded, 0));
  TUSK_TRY(ExpectFigure("stripes that depend on a rack", report.rack_dependent_stripes, 0));
  TUSK_TRY(ExpectFigure("dissolving stripes", report.erasure.dissolving, 0));
  TUSK_TRY(ExpectFigure("stripes that are being encoded", report.erasure.encoding, 0));
  TUSK_TRY(ExpectFigure("blocks with too few replicas", report.under_replicated, 0));
  TUSK_TRY(ExpectFigure("blocks with too many replicas", report.over_replicated, 0));
  return ExpectFigure("corrupt replicas", report.corrupt_replicas, 0);
}

Status AuditDisks(const StripePlan& plan, const StripeCluster& cluster, const OwedFiles& owed, const dfs::ErasureReport& report,
                  dfs::FileSystem& fs, dfs::Admin& admin) {
  DiskAudit audit(plan, cluster, owed);
  TUSK_TRY(audit.AskNameNode(fs, admin));
  return audit.Check(report);
}

}  // namespace tusk::sim
