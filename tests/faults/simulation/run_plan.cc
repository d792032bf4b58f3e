#include "tests/faults/simulation/run_plan.h"

namespace tusk::sim {

RunPlan DrawRunPlan(uint64_t seed, bool has_group) {
  Random random(seed * 0xD1342543DE82EF95 + 7);
  RunPlan plan;
  plan.is_swarm = !random.OneIn(4);
  plan.has_operator = random.OneIn(4);
  plan.awaits_health = random.OneIn(2);
  plan.restarts_all = !random.OneIn(4);
  plan.chunk_bytes = OneOf<uint32_t>(random, {512, 512, 1024});
  plan.settings["dfs.block_size"] = OneOf(random, {"16k", "16k", "32k"});
  plan.settings["dfs.packet_bytes"] = OneOf(random, {"4k", "4k", "16k"});
  plan.settings["dfs.write_window_packets"] = OneOf(random, {"2", "4", "16"});
  plan.settings["dfs.packed_block_bytes"] = OneOf(random, {"0", "0", "4k", "64k"});
  plan.settings["dfs.replication_streams"] = OneOf(random, {"1", "4"});
  // The disks are almost empty, so only a tiny threshold makes a balancer move anything.
  if (random.OneIn(3)) plan.settings["dfs.balance_threshold"] = "0.002";
  if (has_group) return plan;
  plan.datanodes = random.OneIn(16) ? OneOf(random, {7, 8, 10}) : OneOf(random, {3, 3, 3, 4, 4, 4, 5});
  plan.clients = OneOf(random, {2, 2, 2, 3});
  plan.folders = OneOf(random, {1, 1, 1, 2});
  plan.replication = OneOf(random, {3, 3, 3, 3, 3, 3, 2, 1});
  if (random.OneIn(2)) plan.settings["dfs.folder_balance_threshold"] = "0.00001";
  if (random.OneIn(4)) plan.settings["dfs.snapshot_interval_entries"] = "20";
  plan.settings_in_heartbeats["dfs.datanode_dead_after"] = OneOf(random, {4, 10, 10});
  if (random.OneIn(4)) plan.settings_in_heartbeats["dfs.full_report_interval"] = 7;
  if (random.OneIn(4)) {
    plan.settings_in_heartbeats["dfs.lease_soft_limit"] = 4;
    plan.settings_in_heartbeats["dfs.lease_hard_limit"] = 8;
  }
  return plan;
}

Mix::Mix(std::span<const uint64_t> usual_weights, bool is_swarm, Random& random) {
  while (kinds_.empty()) {
    for (size_t kind = 0; kind < usual_weights.size(); ++kind) {
      const uint64_t factor = is_swarm ? OneOf<uint64_t>(random, {0, 0, 1, 1, 4}) : 1;
      kinds_.insert(kinds_.end(), usual_weights[kind] * factor, kind);
    }
  }
}

std::string DataFolderOf(int index) { return "/sim/disk" + std::to_string(index + 1); }

}  // namespace tusk::sim
