#include "dfs/namenode/status_report.h"

#include <fnmatch.h>

#include <algorithm>

#include "common/base/json_writer.h"
#include "common/base/version.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/protocol/backup_marks.h"

namespace tusk::dfs::namenode {
namespace {

struct Space {
  uint64_t capacity = 0, used = 0, remaining = 0;
};

Space LiveSpace(const NodeTable& nodes) {
  Space space;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const Node& node = nodes[static_cast<NodeIndex>(i)];
    if (!node.live) continue;
    space.capacity += node.figures.capacity;
    space.used += node.figures.used;
    space.remaining += node.figures.remaining;
  }
  return space;
}

void ToJson(const Core& core, NodeIndex index, JsonWriter& json) {
  const Node& node = core.blocks.nodes()[index];
  const auto silence = std::chrono::duration_cast<std::chrono::milliseconds>(core.clock.Now() - node.last_contact);
  json.Object([&] {
    json.Add("name", node.info.name, "host", node.info.host, "rack", node.info.rack, "live", node.live, "awaited", node.awaited);
    json.Add("data_port", node.info.data_port, "http_port", node.info.http_port, "version", node.version);
    json.Add("last_contact_ms", std::max<int64_t>(0, silence.count()), "blocks", node.replicas.size());
    json.Add("capacity_bytes", node.figures.capacity, "used_bytes", node.figures.used, "remaining_bytes", node.figures.remaining);
    json.Add("admin", Name(StateOf(node.order, node.admin_complete)), "slow", node.slow);
    json.Add("silent", core.blocks.standing.Silent(index), "lost_replicas", node.lost_replicas);
    json.Add("blocking", node.admin_complete ? 0 : node.blocking.blocks + node.blocking.open);
    json.Array("failed_folders", node.figures.folders, [&](const FolderFigures& folder) {
      if (!folder.failed.empty()) json.Object("path", folder.path, "reason", folder.failed);
    });
    json.Array("storage_types", kStorageTypes, [&](const StorageType type) {
      if ((node.storage.types & BitOf(type)) != 0) json.Value(Name(type));
    });
  });
}

void ToJson(const ErasureReport& report, uint64_t rack_dependent_stripes, JsonWriter& json) {
  json.Object([&] {
    json.Add("policies", report.policies, "stripes", report.stripes, "data_bytes", report.data_bytes);
    json.Add("parity_bytes", report.parity_bytes, "deleted_bytes", report.deleted_bytes);
    json.Add("replicated_bytes", report.replicated_bytes, "saved_bytes", report.saved_bytes());
    json.Add("encoding", report.encoding, "dissolving", report.dissolving, "degraded", report.degraded, "lost", report.lost);
    json.Add("margin", int{report.margin}, "waiting_bytes", report.waiting_bytes, "counting", report.is_counting);
    json.Add("obstacle", report.obstacle, "rack_dependent", rack_dependent_stripes);
  });
}

constexpr char kStatusBean[] = "Hadoop:service=NameNode,name=NameNodeStatus";
constexpr char kNamesystemBean[] = "Hadoop:service=NameNode,name=FSNamesystem";
constexpr char kNamesystemStateBean[] = "Hadoop:service=NameNode,name=FSNamesystemState";

void AddNamesystemAttributes(const Core& core, JsonWriter& json) {
  const NodeTable& nodes = core.blocks.nodes();
  const Space space = LiveSpace(nodes);
  const Meta& meta = core.state->meta();
  json.Add("CapacityTotal", space.capacity, "CapacityUsed", space.used, "CapacityRemaining", space.remaining);
  json.Add("FilesTotal", meta.files + meta.directories, "BlocksTotal", meta.blocks);
  json.Add("MissingBlocks", core.blocks.missing(), "UnderReplicatedBlocks", core.blocks.under_replicated());
  json.Add("NumLiveDataNodes", nodes.live(), "NumDeadDataNodes", nodes.dead());
}

std::optional<BackupRecord> RecordOfBackups(const Core& core) {
  const View& view = core.state->view();
  const auto root = FindInode(view, kRootInode);
  return root && root->has_xattrs ? FindBackupRecord(FindXattrs(view, kRootInode, *root)) : std::nullopt;
}

}  // namespace

std::string JmxJson(const Core* core, const std::string& address, int64_t last_transition_ms, const std::string& query) {
  const std::string state = core == nullptr || !core->recovered() ? "initializing" : core->leads() ? "active" : "standby";
  // A JMX pattern may end with ",*" for any further properties.
  const std::string pattern = query.substr(0, query.size() - (query.ends_with(",*") ? 2 : 0));
  const auto matches = [&](const char* bean) {
    return ::fnmatch(pattern.c_str(), bean, 0) == 0 || ::fnmatch(query.c_str(), bean, 0) == 0;
  };
  return JsonObject([&](JsonWriter& json) {
    json.Array("beans", [&] {
      if (matches(kStatusBean)) {
        json.Object("name", kStatusBean, "State", state, "HostAndPort", address, "LastHATransitionTime", last_transition_ms);
      }
      if (core != nullptr && matches(kNamesystemBean)) {
        json.Object([&] {
          json.Add("name", kNamesystemBean, "tag.HAState", state);
          AddNamesystemAttributes(*core, json);
        });
      }
      if (core != nullptr && matches(kNamesystemStateBean)) {
        json.Object([&] {
          json.Add("name", kNamesystemStateBean, "FSState", core->safe_mode.on() ? "safeMode" : "Operational");
          AddNamesystemAttributes(*core, json);
        });
      }
    });
  });
}

std::string InstallingStatusJson(uint64_t cluster_id, int64_t started_ms, std::string_view group) {
  return JsonObject(JsonKeys::kAlsoCamelCase, [&](JsonWriter& json) {
    json.Add("component", "namenode", "cluster", std::to_string(cluster_id), "version", Version(), "started_ms", started_ms);
    json.Add("active", false, "recovering", true, "group", RawJson{group});
  });
}

std::string StatusJson(const Core& core, const RecentEvents& events, int64_t started_ms, std::string_view group) {
  const NodeTable& nodes = core.blocks.nodes();
  const auto& counts = core.blocks.blocks().counts();
  const Meta& meta = core.state->meta();
  const Space space = LiveSpace(nodes);
  return JsonObject(JsonKeys::kAlsoCamelCase, [&](JsonWriter& json) {
    json.Add("component", "namenode", "cluster", std::to_string(core.options.cluster_id), "version", Version());
    json.Add("started_ms", started_ms, "epoch", core.options.epoch, "applied", meta.applied, "live_nodes", nodes.live());
    json.Add("active", core.leads(), "recovering", !core.recovered(), "group", RawJson{group});
    json.Add("dead_nodes", nodes.dead(), "files", meta.files, "directories", meta.directories);
    json.Add("blocks", meta.blocks, "under_replicated", core.blocks.under_replicated(), "over_replicated", counts.over, "missing",
             core.blocks.missing());
    json.Add("corrupt_replicas", core.blocks.blocks().CorruptReplicas());
    json.Add("pending_replication", core.blocks.copies.planned(), "pending_deletion", core.blocks.orders.Deletions());
    json.Add("moving", core.blocks.balancer.moves.size(), "files_being_written", core.leases.files());
    json.Add("capacity_bytes", space.capacity, "used_bytes", space.used, "remaining_bytes", space.remaining);
    json.Add("safe_mode", core.safe_mode.on(), "safe_mode_reason", core.safe_mode.reason());
    json.Add("awaits_confirmation", core.safe_mode.awaits_confirmation(), "unknown_replicas", core.blocks.orders.Retained());
    json.Add("erasure_coding",
             [&] { ToJson(core.erasure.Report(core), core.blocks.blocks().counts().rack_dependent_stripes, json); });
    if (const auto backup = RecordOfBackups(core)) {
      const int64_t now_ms = core.clock.WallMillis();
      json.Add("backup_id", backup->id, "backup_state", backup->state, "backup_age_ms", backup->AgeMs(now_ms), "backup_is_old",
               backup->IsOld(now_ms));
    }
    json.Array("refused_datanodes", core.refused.Current(core.clock.Now()), [&](const RefusedNodes::Refusal& refusal) {
      json.Object("name", refusal.node.name, "host", refusal.node.host, "reason", refusal.reason);
    });
    json.Array("nodes", [&] {
      for (const NodeIndex node : nodes.Listed()) ToJson(core, node, json);
    });
    json.Array("events", events.newest_first(),
               [&](const RecentEvents::Event& event) { json.Object("ms", event.ms, "text", event.text); });
  });
}

std::vector<http::MonitoringTarget> DataNodesToMonitor(const Core& core) {
  std::vector<http::MonitoringTarget> targets;
  const NodeTable& nodes = core.blocks.nodes();
  for (const NodeIndex index : nodes.Listed()) {
    const Node& node = nodes[index];
    if (!node.live && node.order != NodeOrder::kInService) continue;
    targets.push_back({.job = "datanode", .pages = {node.info.host, node.info.http_port}, .node = node.info.name});
  }
  return targets;
}

ErasureGauges::ErasureGauges(observe::Metrics& m)
    : stripes_(m.Gauge("tusk_namenode_stripes", "Stripes of erasure-coded blocks.")),
      degraded_(
          m.Gauge("tusk_namenode_degraded_stripes", "Stripes that can be decoded, but survive fewer failures than they should.")),
      lost_(m.Gauge("tusk_namenode_lost_stripes", "Stripes that cannot be decoded.")),
      dissolving_(m.Gauge("tusk_namenode_dissolving_stripes", "Stripes whose blocks are getting their replicas back.")),
      margin_(m.Gauge("tusk_namenode_stripe_margin",
                      "Further failures that every stripe survives; -1: one is lost; 3 without stripes.")),
      data_bytes_(m.Gauge("tusk_namenode_encoded_bytes", "Bytes of files and snapshots that are erasure coded.")),
      parity_bytes_(m.Gauge("tusk_namenode_parity_bytes", "Bytes in parity blocks.")),
      deleted_bytes_(m.Gauge("tusk_namenode_stripe_deleted_bytes", "Bytes of deleted blocks that their stripes still need.")),
      saved_bytes_(m.Gauge("tusk_namenode_encoding_saved_bytes", "Bytes that replicas would take more than the stripes do.")),
      waiting_bytes_(
          m.Gauge("tusk_namenode_encoding_waiting_bytes", "Bytes that are old enough to be encoded, and still replicated.")),
      blocked_(m.Gauge("tusk_namenode_encoding_blocked", "1 if something keeps blocks from being encoded.")) {}

void ErasureGauges::Update(const ErasureReport& report) {
  stripes_.Set(static_cast<double>(report.stripes));
  degraded_.Set(static_cast<double>(report.degraded));
  lost_.Set(static_cast<double>(report.lost));
  dissolving_.Set(static_cast<double>(report.dissolving));
  margin_.Set(report.stripes > 0 ? static_cast<double>(report.margin) : static_cast<double>(kMaxParity));
  data_bytes_.Set(static_cast<double>(report.data_bytes));
  parity_bytes_.Set(static_cast<double>(report.parity_bytes));
  deleted_bytes_.Set(static_cast<double>(report.deleted_bytes));
  saved_bytes_.Set(static_cast<double>(report.saved_bytes()));
  waiting_bytes_.Set(static_cast<double>(report.waiting_bytes));
  blocked_.Set(report.obstacle.empty() ? 0 : 1);
}

Gauges::Gauges(observe::Metrics& m)
    : erasure_(m),
      files_(m.Gauge("tusk_namenode_files", "Files in the namespace.")),
      directories_(m.Gauge("tusk_namenode_directories", "Directories in the namespace.")),
      blocks_(m.Gauge("tusk_namenode_blocks", "Blocks in the namespace.")),
      under_(m.Gauge("tusk_namenode_under_replicated_blocks", "Blocks with fewer live replicas than wanted.")),
      missing_(m.Gauge("tusk_namenode_missing_blocks", "Blocks without a live replica.")),
      corrupt_(m.Gauge("tusk_namenode_corrupt_replicas", "Replicas known to be bad.")),
      pending_copies_(m.Gauge("tusk_namenode_pending_copies", "Blocks being copied.")),
      pending_deletions_(m.Gauge("tusk_namenode_pending_deletions", "Replicas to be deleted.")),
      moving_(m.Gauge("tusk_namenode_moving_blocks", "Blocks on their way to a less full node.")),
      moved_bytes_(m.Gauge("tusk_namenode_moved_bytes", "Bytes moved to less full nodes since the start.")),
      slow_(m.Gauge("tusk_namenode_slow_datanodes", "DataNodes that their peers see as slow.")),
      out_of_service_(m.Gauge("tusk_namenode_out_of_service_datanodes", "DataNodes in decommission or maintenance.")),
      live_(m.Gauge("tusk_namenode_live_datanodes", "DataNodes that are heard of.")),
      dead_(m.Gauge("tusk_namenode_dead_datanodes", "DataNodes that are silent, and not decommissioned.")),
      capacity_(m.Gauge("tusk_namenode_capacity_bytes", "Capacity of the live DataNodes.")),
      used_(m.Gauge("tusk_namenode_used_bytes", "Bytes in block files of the live DataNodes.")),
      remaining_(m.Gauge("tusk_namenode_remaining_bytes", "Room for blocks on the live DataNodes.")),
      safe_mode_(m.Gauge("tusk_namenode_safe_mode", "1 in safe mode, else 0.")),
      awaits_confirmation_(m.Gauge("tusk_namenode_awaits_confirmation", "1 while its directory is older than the cluster.")),
      unknown_(m.Gauge("tusk_namenode_unknown_replicas", "Replicas that are newer than its directory, and are being kept.")),
      refused_(m.Gauge("tusk_namenode_refused_datanodes", "DataNodes that ask to join and are refused.")),
      leases_(m.Gauge("tusk_namenode_open_files", "Files being written.")),
      backup_age_(m.Gauge("tusk_namenode_backup_age_seconds", "Age of the newest complete backup; 0 if none was ever tried.")),
      backup_old_(m.Gauge("tusk_namenode_backup_old", "1 if that age is above backup.max_age.")),
      backup_partial_(m.Gauge("tusk_namenode_backup_partial", "1 if the newest backup lacks files that could not be read.")),
      backup_damaged_(m.Gauge("tusk_namenode_backup_damaged", "1 if the newest backup was verified and found damaged.")),
      batches_(m.Counter("tusk_namenode_apply_batches_total", "Batches of log entries applied.")),
      entries_(m.Counter("tusk_namenode_applied_entries_total", "Log entries applied since the start.")) {}

void Gauges::Applied(size_t entries) {
  batches_.Increment();
  entries_.Increment(static_cast<double>(entries));
}

void Gauges::Update(const Core& core) {
  const NodeTable& nodes = core.blocks.nodes();
  const Meta& meta = core.state->meta();
  const Space space = LiveSpace(nodes);
  const auto set = [](observe::Gauge& gauge, uint64_t value) { gauge.Set(static_cast<double>(value)); };
  erasure_.Update(core.erasure.Report(core));
  set(files_, meta.files);
  set(directories_, meta.directories);
  set(blocks_, meta.blocks);
  set(under_, core.blocks.under_replicated());
  set(missing_, core.blocks.missing());
  set(corrupt_, core.blocks.blocks().CorruptReplicas());
  set(pending_copies_, core.blocks.copies.planned());
  set(pending_deletions_, core.blocks.orders.Deletions());
  set(moving_, core.blocks.balancer.moves.size());
  set(moved_bytes_, core.blocks.balancer.moved_bytes());
  uint64_t slow = 0;
  uint64_t out_of_service = 0;
  for (const NodeIndex index : nodes.Listed()) {
    const Node& node = nodes[index];
    slow += node.slow ? 1 : 0;
    out_of_service += node.order == NodeOrder::kInService ? 0 : 1;
  }
  set(slow_, slow);
  set(out_of_service_, out_of_service);
  set(live_, nodes.live());
  set(dead_, nodes.dead());
  set(capacity_, space.capacity);
  set(used_, space.used);
  set(remaining_, space.remaining);
  set(safe_mode_, core.safe_mode.on() ? 1 : 0);
  set(awaits_confirmation_, core.safe_mode.awaits_confirmation() ? 1 : 0);
  set(unknown_, core.blocks.orders.Retained());
  set(refused_, core.refused.Current(core.clock.Now()).size());
  set(leases_, core.leases.files());
  const int64_t now_ms = core.clock.WallMillis();
  const BackupRecord backup = RecordOfBackups(core).value_or(BackupRecord{now_ms});
  backup_age_.Set(static_cast<double>(backup.AgeMs(now_ms)) / 1000);
  set(backup_old_, backup.IsOld(now_ms) ? 1 : 0);
  set(backup_partial_, backup.state == "partial" ? 1 : 0);
  set(backup_damaged_, backup.state == "damaged" ? 1 : 0);
}

}  // namespace tusk::dfs::namenode
