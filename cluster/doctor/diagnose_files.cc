#include <algorithm>

#include "cluster/doctor/diagnose.h"
#include "common/base/units.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

using Severity = Finding::Severity;

constexpr double kLittleSpace = 0.20, kNoSpaceLeft = 0.05;  // of the capacity

uint64_t Blocks(const boost::json::object& status, const char* field) {
  return static_cast<uint64_t>(std::max<int64_t>(0, text::WholeOf(status, field)));
}

std::string DeadNodes(const boost::json::object& status) {
  std::string names;
  for (const auto& entry : text::ListOf(status, "nodes")) {
    const auto& node = text::ObjectOf(&entry);
    if (!text::FlagOf(node, "live")) names += (names.empty() ? "" : ", ") + text::TextOf(node, "name");
  }
  return names;
}

void DiagnoseBlocks(const boost::json::object& status, std::vector<Finding>* findings) {
  const std::string dead = DeadNodes(status);
  const bool several = dead.find(',') != std::string::npos;
  const std::string because =
      dead.empty() ? "" : (several ? "the DataNodes " : "the DataNode ") + dead + (several ? " are gone" : " is gone");
  const uint64_t missing = Blocks(status, "missing"), few = Blocks(status, "under_replicated");
  if (missing > 0) {
    findings->push_back({Severity::kCritical, "blocks-missing", Count(missing, "block"),
                         std::string(missing == 1 ? "has" : "have") + " no live replica: their files cannot be read",
                         because.empty() ? "all replicas are damaged, or on folders that have failed" : because,
                         "tusk fsck / -includeSnapshots    (names the files)"});
  }
  if (few > missing) {
    const uint64_t copied = Blocks(status, "pending_replication");
    findings->push_back(
        {Severity::kWarning, "blocks-under-replicated", Count(few - missing, "block"),
         std::string(few - missing == 1 ? "has" : "have") + " fewer replicas than wanted; " + std::to_string(copied) +
             " are being copied",
         because.empty() ? "a node has gone or is leaving, or the files want more nodes or racks than are in service" : because,
         "tusk dfsadmin -report"});
  }
  if (const uint64_t corrupt = Blocks(status, "corrupt_replicas"); corrupt > 0) {
    findings->push_back({Severity::kWarning, "replicas-corrupt", Count(corrupt, "replica"),
                         std::string(corrupt == 1 ? "is" : "are") + " damaged", "a disk gives back other bytes than it got",
                         "tusk fsck /    (names the nodes)"});
  }
}

void DiagnoseStripes(const boost::json::object& status, std::vector<Finding>* findings) {
  const auto& coding = text::ObjectOf(status.if_contains("erasure_coding"));
  const std::string dead = DeadNodes(status);
  const std::string because =
      dead.empty() ? "members are damaged, or on folders that have failed" : "these DataNodes are gone: " + dead;
  const uint64_t lost = Blocks(coding, "lost"), degraded = Blocks(coding, "degraded");
  if (lost > 0) {
    findings->push_back({Severity::kCritical, "stripes-lost", Count(lost, "stripe"),
                         "cannot be decoded: more blocks are missing than the parity replaces", because,
                         "tusk fsck / -includeSnapshots    (names the files; then start the DataNodes)"});
  }
  if (degraded > 0) {
    // With a lost stripe the margin is that stripe's, and says nothing about the others.
    const int64_t margin = text::WholeOf(coding, "margin");
    const std::string left = margin < 0    ? ""
                             : margin == 0 ? "; one more failure can lose data"
                                           : "; the weakest survives " + Count(static_cast<uint64_t>(margin), "more failure");
    findings->push_back({margin == 0 ? Severity::kCritical : Severity::kWarning, "stripes-degraded", Count(degraded, "stripe"),
                         std::string(degraded == 1 ? "is" : "are") + " degraded" + left, because,
                         "tusk ec status    (a single missing block is rebuilt after ec.repair_delay)"});
  }
  if (const uint64_t dependent = Blocks(coding, "rack_dependent"); dependent > 0 && degraded == 0) {
    findings->push_back({Severity::kWarning, "stripes-depend-on-rack", Count(dependent, "stripe"),
                         "would not survive the loss of a rack", "copies to other racks are under way, or find no room there",
                         "tusk ec status    (if this lasts, add DataNodes or free space in the smaller racks)"});
  }
  if (const std::string obstacle = text::TextOf(coding, "obstacle"); !obstacle.empty()) {
    const uint64_t waiting = Blocks(coding, "waiting_bytes");
    findings->push_back(
        {Severity::kWarning, "encoding-blocked", "erasure coding",
         "is blocked: " + (waiting > 0 ? FormatBytes(waiting) + "B" : std::string("files")) + " below a policy stay replicated",
         obstacle, "tusk ec status"});
  } else if (const uint64_t stripes = Blocks(coding, "stripes"); stripes > 0 && Blocks(coding, "policies") == 0) {
    findings->push_back({Severity::kAdvice, "stripes-without-policy", Count(stripes, "stripe"),
                         "will be dissolved, and the replicas need more room",
                         "no directory has an erasure coding policy any more", "tusk ec status"});
  }
}

// What is neither used nor remaining is others': it counts as full.
double FreeShare(const boost::json::object& of) {
  const double capacity = text::NumberOf(of, "capacity_bytes");
  return capacity > 0 ? text::NumberOf(of, "remaining_bytes") / capacity : 1;
}

std::string FreeText(const boost::json::object& of) {
  return FormatBytes(Blocks(of, "remaining_bytes")) + " of " + FormatBytes(Blocks(of, "capacity_bytes")) + " are free";
}

void DiagnoseSpace(const boost::json::object& status, std::vector<Finding>* findings) {
  const double free = FreeShare(status);
  if (free < kLittleSpace) {
    findings->push_back({free < kNoSpaceLeft ? Severity::kCritical : Severity::kWarning, "space", "the DFS",
                         (free < kNoSpaceLeft ? "is full: " : "has little room left: ") + FreeText(status),
                         "data has grown, or other programs fill the same disks",
                         "tusk dfs -du -h /    (then delete, or add DataNodes)"});
    return;
  }
  for (const auto& entry : text::ListOf(status, "nodes")) {
    const auto& node = text::ObjectOf(&entry);
    if (!text::FlagOf(node, "live") || FreeShare(node) >= kNoSpaceLeft) continue;
    findings->push_back({Severity::kWarning, "node-full", text::TextOf(node, "name"),
                         "is full, others are not: " + FreeText(node), "data lies unevenly", "tusk balancer start"});
  }
}

// Reports the guards against a wrong directory, which wait for a decision of the operator.
void DiagnoseDirectories(const boost::json::object& status, std::vector<Finding>* findings) {
  const bool older = text::FlagOf(status, "awaits_confirmation");
  if (older) {
    findings->push_back({Severity::kCritical, "older-directory", "namenode",
                         "runs on a directory that is older than the cluster, and stays in safe mode until an operator decides",
                         text::TextOf(status, "safe_mode_reason"), "tusk dfsadmin -safemode get"});
  }
  if (const uint64_t unknown = Blocks(status, "unknown_replicas"); unknown > 0 && !older) {
    findings->push_back({Severity::kAdvice, "replicas-unknown", Count(unknown, "replica"),
                         "of no known file will be deleted after dfs.unknown_block_grace",
                         "the NameNode was started on an older directory or restored from a backup",
                         "tusk config dfs.unknown_block_grace"});
  }
  for (const auto& entry : text::ListOf(status, "refused_datanodes")) {
    const auto& node = text::ObjectOf(&entry);
    findings->push_back({Severity::kWarning, "datanode-refused",
                         "the DataNode " + text::TextOf(node, "name") + " at " + text::TextOf(node, "host"),
                         "is refused by the NameNode", text::TextOf(node, "reason"), "tusk logs namenode --level warning"});
  }
}

void DiagnoseNode(const boost::json::object& node, const ClusterFacts& facts, std::vector<Finding>* findings) {
  const std::string name = text::TextOf(node, "name");
  const auto daemon =
      std::ranges::find(facts.daemons, name + "/datanode", [](const DaemonFacts& one) { return one.member.name; });
  const bool answers_us = daemon != facts.daemons.end() && daemon->answers();
  if (!text::FlagOf(node, "live") && answers_us) {
    findings->push_back(
        {Severity::kWarning, "node-unheard", name + "/datanode", "answers here, but the NameNode does not hear it",
         daemon->not_ready.empty() ? "the way from it to the NameNode is broken" : daemon->not_ready, "tusk net check"});
  }
  for (const auto& entry : text::ListOf(node, "failed_folders")) {
    const auto& folder = text::ObjectOf(&entry);
    findings->push_back({Severity::kWarning, "folder-failed", name, "has lost the data folder " + text::TextOf(folder, "path"),
                         text::TextOf(folder, "reason"), "tusk dfsadmin -report    (then replace the disk)"});
  }
  if (const uint64_t lost = Blocks(node, "lost_replicas"); lost > 0) {
    findings->push_back({Severity::kWarning, "replicas-lost", name,
                         "came back without " + Count(lost, "replica") + " that it had",
                         "its data directory is an older copy, or a disk is missing; or the NameNode was restored, and those "
                         "files have since been deleted",
                         "tusk fsck /    (then check its disks)"});
  }
  if (!answers_us) return;
  if (text::FlagOf(node, "slow")) {
    findings->push_back({Severity::kWarning, "node-slow", name, "is slow: its peers wait for it much longer than for others",
                         "its disk, processor or network", "tusk net matrix"});
  } else if (text::FlagOf(node, "live") && text::FlagOf(node, "silent")) {
    findings->push_back({Severity::kWarning, "node-silent", name, "sends its heartbeats late",
                         "it is overloaded, or packets are lost", "tusk net check"});
  }
}

void DiagnoseBackups(const boost::json::object& status, std::vector<Finding>* findings) {
  const std::string state = text::TextOf(status, "backup_state"), newest = "the backup " + text::TextOf(status, "backup_id");
  if (state == "partial") {
    findings->push_back(
        {Severity::kWarning, "backup-partial", newest, "lacks files", "no DataNode could read them", "tusk fsck /"});
  } else if (state == "damaged") {
    findings->push_back({Severity::kWarning, "backup-damaged", newest, "is damaged", "its repository has lost or changed bytes",
                         "tusk backups create REPOSITORY    (it copies those files again)"});
  }
  if (!text::FlagOf(status, "backup_is_old")) return;
  const std::string age = FormatDuration(std::chrono::milliseconds(text::WholeOf(status, "backup_age_ms")));
  findings->push_back({Severity::kWarning, "backup-old", "the cluster", "has had no complete backup for " + age,
                       "its backups fail, or no longer run (backup.max_age)",
                       "tusk backups run    (if it needs none: tusk dfs -setfattr -x trusted.tusk.backup /)"});
}

}  // namespace

void DiagnoseFiles(const ClusterFacts& facts, std::vector<Finding>* findings) {
  const auto found = facts.statuses.find("namenode");
  if (found == facts.statuses.end()) return;
  const auto& status = text::ObjectOf(&found->second);
  DiagnoseDirectories(status, findings);
  DiagnoseBackups(status, findings);
  const auto& nodes = text::ListOf(status, "nodes");
  if (std::ranges::none_of(nodes, [](const auto& node) { return text::FlagOf(text::ObjectOf(&node), "live"); })) {
    findings->push_back({Severity::kCritical, "no-datanode", "the DFS", "has no live DataNode: nothing can be stored",
                         nodes.empty() ? "none has registered yet" : "all have gone",
                         facts.local ? "tusk cluster restart down" : "tusk net check"});
    return;
  }
  // In safe mode DataNodes are still expected back.
  if (!text::FlagOf(status, "safe_mode")) {
    DiagnoseBlocks(status, findings);
    DiagnoseStripes(status, findings);
  }
  DiagnoseSpace(status, findings);
  for (const auto& node : nodes) DiagnoseNode(text::ObjectOf(&node), facts, findings);
}

}  // namespace tusk::cluster
