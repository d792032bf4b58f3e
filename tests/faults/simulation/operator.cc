#include "tests/faults/simulation/operator.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/client/remote_file_system.h"

namespace tusk::sim {
namespace {

using dfs::NodeAdminState;
using NodeAction = dfs::Admin::NodeAction;

std::string IdOf(const dfs::NodeReport& node) { return std::to_string(node.node.id.value()); }

// Returns the node's state when it has left service, or when the operator's patience ends.
NodeAdminState AwaitLeaving(dfs::Admin& admin, dfs::DataNodeId id, Nanos heartbeat) {
  for (int i = 0; i < 12; ++i) {
    Scheduler::Get().Sleep(heartbeat);
    const auto report = admin.Report();
    if (!report.ok()) continue;
    const auto node = std::ranges::find(report->nodes, id, [](const dfs::NodeReport& one) { return one.node.id; });
    if (node == report->nodes.end()) continue;
    if (node->admin == NodeAdminState::kDecommissioned || node->admin == NodeAdminState::kInMaintenance) return node->admin;
  }
  return NodeAdminState::kInService;
}

}  // namespace

void Operator::Work(dfs::Admin& admin, Random random, Nanos heartbeat, const std::function<bool(dfs::DataNodeId)>& reinstall,
                    const std::function<bool(const dfs::DataNodeInfo&)>& may_take) {
  for (;;) {
    Scheduler::Get().Sleep(static_cast<Nanos>(random.Below(static_cast<uint64_t>(3 * heartbeat))));
    const auto report = admin.Report();
    if (!report.ok() || report->nodes.empty()) continue;
    const dfs::NodeReport& node = report->nodes[random.Below(report->nodes.size())];
    if (retired_.contains(node.node.id) || (may_take && !may_take(node.node))) continue;
    if (random.OneIn(6)) admin.SaveNamespace().status().ok();
    if (random.OneIn(6)) admin.TellNode(IdOf(node), dfs::Admin::NodeTask::kReportAll).status().ok();
    const NodeAction action = random.OneIn(3) ? NodeAction::kMaintenance : NodeAction::kDecommission;
    LOG(INFO) << "simulation: the operator takes " << node.node.name << " out of service";
    if (!admin.OrderNode(IdOf(node), action, 0).ok()) continue;
    const bool is_empty = AwaitLeaving(admin, node.node.id, heartbeat) == NodeAdminState::kDecommissioned;
    if (is_empty && !random.OneIn(4) && reinstall(node.node.id)) {
      retired_.insert(node.node.id);
    } else {
      admin.OrderNode(IdOf(node), NodeAction::kRecommission, 0).ok();
    }
  }
}

void Operator::Recommission(dfs::Admin& admin, const dfs::ClusterReport& report) {
  for (const dfs::NodeReport& node : report.nodes) {
    if (node.admin == NodeAdminState::kInService || retired_.contains(node.node.id)) continue;
    admin.OrderNode(IdOf(node), NodeAction::kRecommission, 0).ok();
  }
}

void Operator::KeepAllInService(dfs::Admin& admin) {
  for (;; Scheduler::Get().Sleep(2 * kSecond)) {
    if (const auto report = admin.Report(); report.ok()) Recommission(admin, *report);
  }
}

void ForceStuckRecoveries(dfs::Admin& admin, dfs::FileSystem& fs) {
  // By then every node that is left has returned, and each has had its turn as the primary.
  Scheduler::Get().Sleep(80 * kSecond);
  for (std::set<std::string> seen_before;; Scheduler::Get().Sleep(10 * kSecond)) {
    const auto page = admin.OpenFiles("/", dfs::InodeId());
    if (!page.ok()) continue;
    std::set<std::string> seen;
    for (const dfs::OpenFile& file : page->files) {
      if (seen_before.contains(file.path)) dynamic_cast<dfs::RemoteFileSystem&>(fs).ForceRecovery(file.path).status().ok();
      seen.insert(file.path);
    }
    seen_before = std::move(seen);
  }
}

std::string FindLackOfHealth(dfs::Admin& admin) {
  const auto report = admin.Report();
  if (!report.ok()) return report.status().ToString();
  for (const dfs::NodeReport& node : report->nodes) {
    if (!node.live) return "DataNode " + node.node.name + " is dead";
    if (node.admin != NodeAdminState::kInService) return "DataNode " + node.node.name + " is out of service";
    for (const dfs::FolderReport& folder : node.folders) {
      if (!folder.failed.empty()) return "a folder of DataNode " + node.node.name + " is out of use: " + folder.failed;
    }
  }
  if (report->under_replicated + report->over_replicated + report->missing + report->corrupt_replicas == 0) return {};
  return std::to_string(report->under_replicated) + " blocks have too few replicas, " + std::to_string(report->over_replicated) +
         " too many, " + std::to_string(report->missing) + " none, and " + std::to_string(report->corrupt_replicas) +
         " replicas are corrupt";
}

}  // namespace tusk::sim
