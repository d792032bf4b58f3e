// A dfs::Admin in memory: a cluster of two live DataNodes and a dead one. Thread: one.
#pragma once

#include <string>
#include <vector>

#include "common/base/try.h"
#include "dfs/client/admin.h"

namespace tusk::testing {

class FakeAdmin : public dfs::Admin {
 public:
  FakeAdmin() {
    for (uint64_t i = 1; i <= 3; ++i) {
      dfs::NodeReport node;
      node.node = {dfs::DataNodeId(i),        "127.0.1." + std::to_string(i), 9866, 9864, "/rack" + std::to_string(i % 2 + 1),
                   "node" + std::to_string(i)};
      node.live = i < 3;
      node.capacity = 1000 * kMiB;
      node.used = 100 * kMiB;
      node.remaining = 700 * kMiB;
      node.blocks = 7;
      node.last_contact_ms = node.live ? 300 : 3'600'000;
      node.version = "0.1.0";
      node.folders = {{"/data" + std::to_string(i), 1000 * kMiB, 100 * kMiB, 700 * kMiB, "", false}};
      report.nodes.push_back(node);
    }
    report.files = 4;
    report.directories = 2;
    report.blocks = 9;
    balancer = {true, 20 * kMiB, 10, 0, 0, 0, 0, 0};
  }

  Result<dfs::ClusterReport> Report() override { return Answer(report); }
  Result<dfs::SafeModeState> SafeMode(SafeModeAction action) override {
    if (action != SafeModeAction::kGet) report.safe_mode = action == SafeModeAction::kEnter;
    return Answer(dfs::SafeModeState{report.safe_mode, report.safe_mode ? "an operator turned it on" : ""});
  }
  Result<dfs::SavedNamespace> SaveNamespace() override { return Answer(dfs::SavedNamespace{17, 4096}); }
  Status OrderNode(const std::string& name, NodeAction action, int64_t until_ms) override {
    TUSK_ASSIGN(dfs::NodeReport * node, Find(name));
    node->admin = action == NodeAction::kDecommission  ? dfs::NodeAdminState::kDecommissioning
                  : action == NodeAction::kMaintenance ? dfs::NodeAdminState::kEnteringMaintenance
                                                       : dfs::NodeAdminState::kInService;
    node->admin_until_ms = until_ms;
    return OkStatus();
  }
  Result<dfs::BalancerState> Balance(BalancerAction action, uint64_t bandwidth, double threshold) override {
    if (action != BalancerAction::kStatus) balancer.running = action == BalancerAction::kStart;
    if (bandwidth != 0) balancer.bandwidth = bandwidth;
    if (threshold != 0) balancer.threshold = threshold;
    return Answer(balancer);
  }
  Result<dfs::SettingsReport> Settings(SettingsAction action, const std::string& name, const std::string& value,
                                       uint64_t version) override {
    settings_asked = std::to_string(static_cast<int>(action)) + " " + name + " " + value + " " + std::to_string(version);
    return Answer(settings);
  }
  Result<dfs::RefreshedNodes> RefreshNodes() override { return Answer(dfs::RefreshedNodes{0, 1}); }
  Result<dfs::DataNodeInfo> TellNode(const std::string& name, NodeTask task) override {
    TUSK_ASSIGN(const dfs::NodeReport* node, Find(name));
    told.emplace_back(node->node.name, task);
    return node->node;
  }
  Result<dfs::OpenFilePage> OpenFiles(const std::string& path, dfs::InodeId after) override {
    TUSK_TRY(failure);
    dfs::OpenFilePage page;  // one file each, and an empty page before the last
    const uint64_t next = after.value() + 1;
    page.last = dfs::InodeId(next);
    page.more = next <= open_files.size();
    if (next <= open_files.size() && open_files[next - 1].path.starts_with(path)) page.files.push_back(open_files[next - 1]);
    return page;
  }
  Result<dfs::BlockReport> FindBlock(dfs::BlockId block) override {
    TUSK_TRY(failure);
    for (const dfs::BlockReport& each : blocks) {
      if (each.block.id == block) return each;
    }
    return NotFound("block blk_" + std::to_string(block.value()) + " does not exist; its file may have been deleted");
  }
  Result<std::string> MetaSave() override { return Answer(std::string("6 files and directories\nLive Datanodes: 2\n")); }

  dfs::ClusterReport report;
  dfs::BalancerState balancer;
  std::vector<dfs::OpenFile> open_files = {{"/logs/today", "ann", "127.0.2.1", "client_1"}, {"/tmp/new", "", "", "NameNode"}};
  std::vector<dfs::BlockReport> blocks;
  std::vector<std::pair<std::string, NodeTask>> told;
  dfs::SettingsReport settings;
  std::string settings_asked;
  Status failure;  // the answer to everything, if it is not ok

 private:
  template <class T>
  Result<T> Answer(T value) {
    TUSK_TRY(failure);
    return value;
  }
  Result<dfs::NodeReport*> Find(const std::string& name) {
    TUSK_TRY(failure);
    for (dfs::NodeReport& node : report.nodes) {
      if (node.node.name == name || node.node.host + ":" + std::to_string(node.node.data_port) == name) return &node;
    }
    return NotFound("cannot find DataNode " + name + "; choose one of node1, node2, node3");
  }
};

}  // namespace tusk::testing
