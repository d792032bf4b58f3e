#include "dfs/shell/dfsadmin.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "dfs/protocol/address_text.h"
#include "dfs/shell/erasure/status.h"
#include "dfs/shell/format.h"

namespace tusk::dfs::shell {
namespace {

std::string Percent(uint64_t part, uint64_t whole) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.2f%%",
                whole == 0 ? 0.0 : 100.0 * static_cast<double>(part) / static_cast<double>(whole));
  return text.data();
}

std::string_view StatusText(NodeAdminState state) {
  return state == NodeAdminState::kInService ? "Normal" : AdminStateText(state);
}

std::string_view AdminJson(NodeAdminState state) {
  switch (state) {
    case NodeAdminState::kInService: return "inService";
    case NodeAdminState::kDecommissioning: return "decommissioning";
    case NodeAdminState::kDecommissioned: return "decommissioned";
    case NodeAdminState::kEnteringMaintenance: return "enteringMaintenance";
    case NodeAdminState::kInMaintenance: return "inMaintenance";
  }
  return "";
}

std::string FolderText(const FolderReport& folder) {
  std::string text = "\nFolder: [" + std::string(Name(folder.storage)) + "]" + folder.path + ", used " +
                     FormatBytes(folder.used) + "B of " + FormatBytes(folder.capacity) + "B, remaining " +
                     FormatBytes(folder.remaining) + "B";
  if (folder.slow) text += ", slow";
  if (!folder.failed.empty()) text += ", taken out: " + folder.failed;
  return text;
}

std::string NodeText(const NodeReport& node) {
  const uint64_t taken = std::min(node.capacity, node.used + node.remaining);
  std::string text = "Name: " + AddressText(node.node);
  if (!node.node.name.empty()) text += " (" + node.node.name + ")";
  text += "\nHostname: " + node.node.host + "\nRack: " + node.node.rack + "\n" + AdminProgressText(node);
  if (node.slow) text += "\nSlow: yes, as its peers see it";
  text += "\nConfigured Capacity: " + BothUnits(node.capacity);
  text += "\nDFS Used: " + BothUnits(node.used);
  text += "\nNon DFS Used: " + BothUnits(node.capacity - taken);
  text += "\nDFS Remaining: " + BothUnits(node.remaining);
  text += "\nDFS Used%: " + Percent(node.used, node.capacity);
  text += "\nDFS Remaining%: " + Percent(node.remaining, node.capacity);
  text += "\nXceivers: " + std::to_string(node.transfers);
  text += "\nLast contact: " + FormatDuration(std::chrono::milliseconds(node.last_contact_ms)) + " ago";
  text += "\nNum of Blocks: " + std::to_string(node.blocks);
  for (const FolderReport& folder : node.folders) text += FolderText(folder);
  text += "\n\n";
  return text;
}

std::string StripesReportText(const ErasureReport& report) {
  if (report.stripes == 0) return "";
  std::string text = "\nErasure Coded Stripes:\n\tStripes: " + std::to_string(report.stripes);
  text += "\n\tDegraded stripes: " + std::to_string(report.degraded) + "\n\tLost stripes: " + std::to_string(report.lost);
  text += "\n\tDissolving stripes: " + std::to_string(report.dissolving) + "\n\tWeakest stripe: " + MarginText(report.margin);
  text += "\n\tEncoded: " + BothUnits(report.data_bytes) + "\n\tStored: " + BothUnits(report.stored_bytes());
  return text + "\n\tStored if replicated: " + BothUnits(report.replicated_bytes);
}

bool IsFiltered(const NodeFilter& filter) { return std::find(filter.begin(), filter.end(), true) != filter.end(); }

// The nodes of each wanted kind under its title; a kind that nobody asked for by name is left out when it is empty.
std::string NodesText(const ClusterReport& report, const NodeFilter& filter) {
  constexpr size_t kLiveAndDead = 2;
  std::string text;
  const bool filtered = IsFiltered(filter);
  for (size_t i = 0; i < kNodeKinds.size(); ++i) {
    if (filtered ? !filter[i] : i >= kLiveAndDead) continue;
    const auto count = std::count_if(report.nodes.begin(), report.nodes.end(), kNodeKinds[i].holds);
    if (count == 0 && !filtered && i > 0) continue;
    text += std::string(kNodeKinds[i].title) + " datanodes (" + std::to_string(count) + "):\n\n";
    for (const NodeReport& node : report.nodes) {
      if (kNodeKinds[i].holds(node)) text += NodeText(node);
    }
  }
  return text;
}

bool IsWanted(const NodeReport& node, const NodeFilter& filter) {
  if (!IsFiltered(filter)) return true;
  for (size_t i = 0; i < filter.size(); ++i) {
    if (filter[i] && kNodeKinds[i].holds(node)) return true;
  }
  return false;
}

}  // namespace

const std::array<NodeKind, 6> kNodeKinds = {
    {{"live", "only live nodes", "Live", [](const NodeReport& node) { return node.live; }},
     {"dead", "only dead ones", "Dead", [](const NodeReport& node) { return !node.live; }},
     {"decommissioning", "only those that are being decommissioned", "Decommissioning",
      [](const NodeReport& node) { return node.admin == NodeAdminState::kDecommissioning; }},
     {"enteringmaintenance", "only those that prepare for maintenance", "Entering maintenance",
      [](const NodeReport& node) { return node.admin == NodeAdminState::kEnteringMaintenance; }},
     {"inmaintenance", "only those in maintenance", "In maintenance",
      [](const NodeReport& node) { return node.admin == NodeAdminState::kInMaintenance; }},
     {"slownodes", "only those that their peers see as slow", "Slow", [](const NodeReport& node) { return node.slow; }}}};

std::string BothUnits(uint64_t bytes) { return std::to_string(bytes) + " (" + BinaryText(bytes, "B", 2) + ")"; }
std::string NameText(const DataNodeInfo& node) { return node.name.empty() ? AddressText(node) : node.name; }
std::string SafeModeText(bool on) { return on ? "Safe mode is ON" : "Safe mode is OFF"; }

std::string_view AdminStateText(NodeAdminState state) {
  switch (state) {
    case NodeAdminState::kInService: return "In Service";
    case NodeAdminState::kDecommissioning: return "Decommission in progress";
    case NodeAdminState::kDecommissioned: return "Decommissioned";
    case NodeAdminState::kEnteringMaintenance: return "Entering Maintenance";
    case NodeAdminState::kInMaintenance: return "In Maintenance";
  }
  return "";
}

const NodeReport* FindNode(const ClusterReport& report, std::string_view name) {
  const NodeReport* found = nullptr;
  for (const NodeReport& node : report.nodes) {
    if (name != node.node.name && name != AddressText(node.node) && name != std::to_string(node.node.id.value())) continue;
    if (found != nullptr) return nullptr;
    found = &node;
  }
  return found;
}

std::string AdminProgressText(const NodeReport& node) {
  std::string text = "Decommission Status : " + std::string(StatusText(node.admin));
  if (node.admin_until_ms != 0) text += " until " + UtcSeconds(node.admin_until_ms) + " UTC";
  if (node.admin != NodeAdminState::kDecommissioning && node.admin != NodeAdminState::kEnteringMaintenance) return text;
  const bool is_counted = node.blocking > 0 || node.estimate_ms >= 0;
  text += "\nBlocks still to be copied: " + (is_counted ? std::to_string(node.blocking) : "not counted yet");
  if (node.blocking > 0) {
    text += " (" + FormatBytes(node.blocking_bytes) + "B), ";
    text += node.estimate_ms < 0 ? "time left unknown"
                                 : "about " + FormatDuration(std::chrono::milliseconds(node.estimate_ms)) + " left";
  }
  if (!node.blocked_by.empty()) text += "\nBlocked by: " + node.blocked_by;
  return text;
}

std::string AdminReportText(const ClusterReport& report, const NodeFilter& filter) {
  uint64_t capacity = 0, used = 0, remaining = 0;
  for (const NodeReport& node : report.nodes) {
    if (!node.live) continue;
    capacity += node.capacity;
    used += node.used;
    remaining += node.remaining;
  }
  std::string text;
  if (report.safe_mode)
    text += SafeModeText(true) + (report.safe_mode_reason.empty() ? "" : ": " + report.safe_mode_reason) + "\n";
  text += "Configured Capacity: " + BothUnits(capacity) + "\nPresent Capacity: " + BothUnits(used + remaining);
  text += "\nDFS Remaining: " + BothUnits(remaining) + "\nDFS Used: " + BothUnits(used);
  text += "\nDFS Used%: " + Percent(used, used + remaining) + "\nFiles: " + std::to_string(report.files);
  text += "\nDirectories: " + std::to_string(report.directories) + "\nBlocks: " + std::to_string(report.blocks);
  text += "\nReplicated Blocks:\n\tUnder replicated blocks: " + std::to_string(report.under_replicated);
  text += "\n\tOver replicated blocks: " + std::to_string(report.over_replicated);
  text += "\n\tBlocks with corrupt replicas: " + std::to_string(report.corrupt_replicas);
  text += "\n\tMissing blocks: " + std::to_string(report.missing);
  text += "\n\tPending replication blocks: " + std::to_string(report.pending_replication);
  text += "\n\tPending deletion blocks: " + std::to_string(report.pending_deletion);
  text += "\n\tBlocks moving to less full nodes: " + std::to_string(report.moving);
  text += StripesReportText(report.erasure);
  text += "\n\n-------------------------------------------------\n";
  return text + NodesText(report, filter);
}

void AddNode(const NodeReport& node, JsonWriter& json) {
  json.Add("name", node.node.name, "host", node.node.host, "rack", node.node.rack, "state", node.live ? "live" : "dead");
  json.Add("id", std::to_string(node.node.id.value()));  // 64 bits do not fit a JSON number everywhere
  json.Add("data_port", node.node.data_port, "http_port", node.node.http_port, "capacity", node.capacity, "used", node.used);
  json.Add("remaining", node.remaining, "blocks", node.blocks, "last_contact_ms", node.last_contact_ms);
  json.Add("transfers", node.transfers, "version", node.version, "started_ms", node.started_ms, "admin", AdminJson(node.admin));
  json.Add("admin_until_ms", node.admin_until_ms, "slow", node.slow, "blocking", node.blocking);
  json.Add("blocking_bytes", node.blocking_bytes, "estimate_ms", node.estimate_ms, "blocked_by", node.blocked_by);
  json.Array("folders", node.folders, [&](const FolderReport& folder) {
    json.Object("path", folder.path, "storage_type", Name(folder.storage), "capacity", folder.capacity, "used", folder.used,
                "remaining", folder.remaining, "failed", folder.failed, "slow", folder.slow);
  });
}

std::string AdminReportJson(const ClusterReport& report, const NodeFilter& filter) {
  return JsonObject(JsonKeys::kAlsoCamelCase, [&](JsonWriter& json) {
    json.Add("safe_mode", report.safe_mode, "safe_mode_reason", report.safe_mode_reason, "epoch", report.epoch);
    json.Add("files", report.files, "directories", report.directories, "blocks", report.blocks);
    json.Add("under_replicated", report.under_replicated, "over_replicated", report.over_replicated, "missing", report.missing);
    json.Add("corrupt_replicas", report.corrupt_replicas, "pending_replication", report.pending_replication);
    json.Add("pending_deletion", report.pending_deletion, "moving", report.moving, "open_files", report.open_files);
    if (report.erasure.stripes > 0) json.Object("erasure_coding", [&] { AddErasureReport(report, json); });
    json.Array("nodes", JsonWriter::kLines, [&] {
      for (const NodeReport& node : report.nodes) {
        if (IsWanted(node, filter)) json.Object([&] { AddNode(node, json); });
      }
    });
  });
}

std::string BalancerText(const BalancerState& state) {
  std::array<char, 32> threshold{};
  std::snprintf(threshold.data(), threshold.size(), "%g", state.threshold);
  std::string text = std::string("Balancer is ") + (state.running ? "running" : "paused") + ", threshold " + threshold.data() +
                     "%, bandwidth " + FormatBytes(state.bandwidth) + "B/s a node: ";
  if (state.remaining_bytes == 0 && state.moving == 0) {
    text += "the nodes are balanced";
  } else {
    text += FormatBytes(state.remaining_bytes) + "B left, " + std::to_string(state.moving) + " blocks on their way";
    if (state.running && state.bytes_per_second > 0) {
      text += ", about " + FormatDuration(std::chrono::seconds(state.remaining_bytes / state.bytes_per_second)) + " at " +
              FormatBytes(state.bytes_per_second) + "B/s";
    }
  }
  return text + "; moved so far: " + std::to_string(state.moved) + " blocks, " + FormatBytes(state.moved_bytes) + "B\n";
}

std::string BalancerJson(const BalancerState& state) {
  std::array<char, 32> threshold{};
  std::snprintf(threshold.data(), threshold.size(), "%g", state.threshold);
  const bool known = state.bytes_per_second > 0 || state.remaining_bytes == 0;
  const uint64_t left = state.remaining_bytes == 0 ? 0 : known ? 1000 * (state.remaining_bytes / state.bytes_per_second) : 0;
  return JsonObject(JsonKeys::kAlsoCamelCase, [&](JsonWriter& json) {
    json.Add("running", state.running, "threshold", RawJson{threshold.data()}, "bandwidth", state.bandwidth);
    json.Add("moving", state.moving, "moved", state.moved, "moved_bytes", state.moved_bytes);
    json.Add("remaining_bytes", state.remaining_bytes, "bytes_per_second", state.bytes_per_second);
    json.Add("estimate_ms", known ? static_cast<int64_t>(left) : -1);
  });
}

}  // namespace tusk::dfs::shell
