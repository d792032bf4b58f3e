#include "tests/faults/simulation/node_config.h"

#include <glog/logging.h>

#include <utility>

#include "common/rpc/leader_client.h"

namespace tusk::sim {
namespace {

const std::vector<std::pair<std::string, std::string>> kSettings = {
    {"dfs.block_size", "16k"},
    {"dfs.packet_bytes", "4k"},
    {"dfs.write_window_packets", "4"},
    {"dfs.datanode_reserved", "1m"},
    {"dfs.client_timeout", "60s"},
    {"dfs.local_reads", "false"},  // descriptors cannot be passed on a disk in memory
    {"dfs.namenode_dir", "/sim/namenode"},
    {"dfs.namenode_cache", "1m"},
    {"dfs.namenode_log_segment", "64k"},  // a run goes through several
    {"dfs.webhdfs_requests", "1"},        // each costs a thread
    {"dfs.audit_log", "off"},             // it does not use storage::Disk
    {"dfs.user", "simulation"},
};
const std::vector<std::pair<std::string, int>> kSettingsInHeartbeats = {
    {"dfs.heartbeat_interval", 1},           {"dfs.datanode_dead_after", 10}, {"dfs.replication_interval", 1},
    {"dfs.pending_replication_timeout", 10}, {"dfs.data_timeout", 4},         {"dfs.scrub_period", 20},
};
constexpr uint16_t kSimulatedNameNodePort = 8020;

}  // namespace

std::string AddressOf(int node) { return "10.0.0." + std::to_string(node); }

int RackOf(int node, const RunPlan& plan) { return node % plan.racks; }

std::vector<net::Endpoint> MasterEndpoints(int masters, uint16_t port) {
  std::vector<net::Endpoint> endpoints;
  for (int i = 0; i < masters; ++i) endpoints.push_back({AddressOf(kFirstNameNodeMachine + i), port});
  return endpoints;
}

void SetChecked(config::Config& config, const std::string& name, const std::string& value) {
  const Status status = config.Set(name, value);
  CHECK(status.ok()) << status;
}

void ConfigureNode(config::Config& config, int node, int namenodes, Nanos heartbeat, const RunPlan& plan) {
  const auto set = [&](const std::string& name, const std::string& value) { SetChecked(config, name, value); };
  const auto in_heartbeats = [heartbeat](int count) { return std::to_string(count * heartbeat / kMilli) + "ms"; };
  const bool is_namenode = node < kFirstDataNodeMachine;
  for (const auto& [name, value] : kSettings) set(name, value);
  for (const auto& [name, count] : kSettingsInHeartbeats) set(name, in_heartbeats(count));
  set("dfs.namenode_address", rpc::AddressListText(MasterEndpoints(namenodes, kSimulatedNameNodePort)));
  set("dfs.namenode_http_address", AddressOf(is_namenode ? node : kFirstNameNodeMachine) + ":9870");
  if (namenodes > 1 && is_namenode)
    set("dfs.namenode_own_address", AddressOf(node) + ":" + std::to_string(kSimulatedNameNodePort));
  for (const auto& [name, value] : plan.settings) set(name, value);
  for (const auto& [name, count] : plan.settings_in_heartbeats) set(name, in_heartbeats(count));
  set("dfs.replication", std::to_string(plan.replication));
  set("dfs.chunk_bytes", std::to_string(plan.chunk_bytes));
  if (node >= kFirstClientMachine) {
    set("dfs.client_host", AddressOf(node));
  } else if (!is_namenode) {
    std::string folders = DataFolderOf(0);
    for (int i = 1; i < plan.folders; ++i) folders += "," + DataFolderOf(i);
    set("dfs.datanode_dir", folders);
    set("dfs.datanode_host", AddressOf(node));
    set("dfs.node_name", "datanode" + std::to_string(node - kFirstDataNodeMachine + 1));
    set("dfs.rack", "/rack" + std::to_string(RackOf(node, plan)));
  }
}

}  // namespace tusk::sim
