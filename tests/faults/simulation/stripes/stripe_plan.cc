#include "tests/faults/simulation/stripes/stripe_plan.h"

namespace tusk::sim {

std::string StripePlan::Describe() const {
  std::string text = dfs::Name(code) + (mixes_codes ? " and the other code, " : ", ") + std::to_string(namenodes) +
                     " NameNodes, " + std::to_string(run.datanodes) + " DataNodes in " + std::to_string(run.racks) +
                     " racks with " + std::to_string(run.folders) + " disks each, " + std::to_string(archive_nodes) +
                     " with an archive, heartbeats of " + std::to_string(heartbeat / kMilli) + " ms";
  for (const auto& [name, value] : run.settings) text += ", " + name + "=" + value;
  for (const auto& [name, count] : run.settings_in_heartbeats) text += ", " + name + "=" + std::to_string(count) + " heartbeats";
  return text;
}

StripePlan DrawStripePlan(uint64_t seed) {
  Random random(seed * 0xD1342543DE82EF95 + 11);
  StripePlan plan;
  // Large clusters and groups of NameNodes cost more processor time, so they get fewer seeds.
  plan.code = dfs::kErasureCodes[random.OneIn(3) ? 1 : 0];
  plan.namenodes = random.OneIn(6) ? 3 : 1;
  // A node counts as silent after three seconds, which only slow heartbeats reach before it is dead.
  plan.heartbeat = plan.namenodes == 1 && random.OneIn(6) ? kSecond : kSecond / 4;
  plan.mixes_codes = random.OneIn(5);
  plan.tolerated_losses = plan.mixes_codes ? dfs::kErasureCodes[0].parity : plan.code.parity;
  plan.block_bytes = OneOf<uint64_t>(random, {2048, 4096, 4096, 10240});
  plan.packed_bytes = OneOf<uint64_t>(random, {0, 0, 1024});
  plan.has_rot = random.OneIn(4);
  plan.reclaims_soon = random.OneIn(2);
  plan.rounds = OneOf(random, {2, 2, 3});

  RunPlan& run = plan.run;
  run.datanodes = static_cast<int>(plan.code.members() + 1 + random.Below(2));
  run.racks = OneOf(random, {1, 1, 3, 3, 3, 4});
  run.folders = OneOf(random, {1, 1, 2});
  if (run.folders > 1) plan.archive_nodes = OneOf(random, {0, 1, 2, 4, run.datanodes});
  plan.keeps_racks_short = random.OneIn(2);
  if (random.OneIn(4)) plan.round_after_fast_clock = OneOf(random, {1, 2});
  run.chunk_bytes = OneOf<uint32_t>(random, {512, 512, 1024});
  run.loses_disks = false;
  run.has_operator = random.OneIn(3);
  run.is_swarm = random.OneIn(2);
  run.settings["dfs.block_size"] = std::to_string(plan.block_bytes);
  run.settings["dfs.packed_block_bytes"] = std::to_string(plan.packed_bytes);
  run.settings["dfs.replication_streams"] = OneOf(random, {"1", "4", "4"});
  run.settings["dfs.peer_silence"] = "500ms";
  // The disks are almost empty, so only a tiny threshold makes a balancer move anything.
  if (random.OneIn(3)) run.settings["dfs.balance_threshold"] = "0.002";
  if (random.OneIn(4)) run.settings["dfs.snapshot_interval_entries"] = "20";
  if (random.OneIn(4)) run.settings["dfs.trash_interval"] = "24h";
  if (!plan.has_rot) run.settings["dfs.scrub_rate"] = "0";
  auto& heartbeats = run.settings_in_heartbeats;
  heartbeats["dfs.scrub_period"] = 6;
  heartbeats["dfs.datanode_dead_after"] = OneOf(random, {3, 4, 6});
  heartbeats["dfs.data_timeout"] = OneOf(random, {2, 4});
  heartbeats["dfs.pending_replication_timeout"] = OneOf(random, {3, 6});
  if (random.OneIn(4)) heartbeats["dfs.full_report_interval"] = 7;
  heartbeats["ec.scan_interval"] = 1;
  heartbeats["ec.min_age"] = OneOf(random, {0, 0, 1});
  heartbeats["ec.repair_delay"] = OneOf(random, {0, 2, 5});
  if (plan.reclaims_soon) heartbeats["ec.reclaim_after"] = OneOf(random, {0, 2});
  return plan;
}

}  // namespace tusk::sim
