#include "cluster/doctor/diagnose.h"

#include <algorithm>
#include <set>

#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

using Severity = Finding::Severity;

bool IsOfANode(const Member& member) { return member.role == "datanode" || member.role == "tasktracker"; }

bool IsReplicatedMaster(const Member& member) {
  return member.role == "namenode" || member.role == "jobtracker" || member.role == "scheduler";
}

std::string WhatStopsWithout(const std::string& role) {
  if (role == "namenode") return "no file can be read or written";
  if (role == "jobtracker") return "no job or stream goes on";
  if (role == "coordinator") return "locks and configuration may not be had";
  if (role == "scheduler") return "no workflow goes on";
  if (role == "console") return "only the daemons' own pages can be opened";
  if (role == "ingest") return "no rows are taken from producers";
  if (role == "s3gateway") return "no S3 client is answered";
  if (role == "tabletserver") return "no sorted table can be read or written";
  return "no SQL client is answered";
}

// Members are compared by number as well, because the group may know a machine by another name than this configuration does.
bool IsLeftOutOfGroup(const Member& master, const ClusterFacts& facts) {
  const auto& members = text::ListOf(facts.GroupOf(master.role), "members");
  const auto is_on_its_host = [&](const auto& member) {
    return text::TextOf(text::ObjectOf(&member), "address").starts_with(master.host + ":");
  };
  return !members.empty() && members.size() < facts.CountOf(master.role) && std::ranges::none_of(members, is_on_its_host);
}

void DiagnoseSilence(const DaemonFacts& daemon, const ClusterFacts& facts, std::vector<Finding>* findings) {
  const Member& member = daemon.member;
  if (const auto waiting = facts.waiting_masters.find(member.name); waiting != facts.waiting_masters.end()) {
    findings->push_back({Severity::kWarning, "master-waits", member.name, "runs, but has not joined a group", waiting->second,
                         "tusk haadmin status"});
    return;
  }
  // Whether a group of masters still serves is a finding of its own.
  const auto takes_over = [&](const DaemonFacts& other) { return other.member.role == member.role && other.answers(); };
  const bool has_peers = IsOfANode(member) || (member.role == "tabletserver" && std::ranges::any_of(facts.daemons, takes_over)) ||
                         (IsReplicatedMaster(member) && facts.CountOf(member.role) > 1);
  Finding finding{.severity = has_peers ? Severity::kWarning : Severity::kCritical,
                  .kind = "daemon-down",
                  .subject = member.name,
                  .problem = has_peers ? "does not answer" : "does not answer: " + WhatStopsWithout(member.role),
                  .cause = daemon.ended.empty() ? daemon.silence : "its process has ended: " + daemon.ended,
                  .command = RestartCommand(member, facts.local)};
  if (has_peers && IsReplicatedMaster(member) && IsLeftOutOfGroup(member, facts)) {
    finding.problem += ", and is not a member of its group, so it may start only with an empty directory";
    finding.command = facts.local ? "tusk cluster replace " + member.name : "empty its directory; then " + finding.command;
  }
  findings->push_back(std::move(finding));
}

}  // namespace

const boost::json::object& ClusterFacts::StatusOf(const std::string& role) const {
  const auto found = statuses.find(role);
  return text::ObjectOf(found == statuses.end() ? nullptr : &found->second);
}

const boost::json::object& ClusterFacts::GroupOf(const std::string& name) const {
  return text::ObjectOf(StatusOf(name).if_contains("group"));
}

size_t ClusterFacts::CountOf(const std::string& role) const {
  return static_cast<size_t>(std::ranges::count_if(daemons, [&](const DaemonFacts& one) { return one.member.role == role; }));
}

bool ClusterFacts::IsServed(const std::string& role) const {
  if (CountOf(role) > 1) return statuses.contains(role);
  return std::ranges::none_of(daemons, [&](const DaemonFacts& one) { return one.member.role == role && !one.answers(); });
}

std::optional<double> ClusterFacts::Metric(const std::string& daemon, std::string_view name) const {
  const auto values = metrics.find(daemon);
  if (values == metrics.end()) return std::nullopt;
  const auto value = values->second.find(name);
  return value == values->second.end() ? std::nullopt : std::optional(value->second);
}

void DiagnoseDaemons(const ClusterFacts& facts, std::vector<Finding>* findings) {
  // What waits for a master that is down is named with that master, not once more for each node.
  const bool no_namenode = !facts.IsServed("namenode"), no_jobtracker = !facts.IsServed("jobtracker");
  std::set<std::string> versions;
  for (const DaemonFacts& daemon : facts.daemons) {
    if (!daemon.answers()) {
      DiagnoseSilence(daemon, facts, findings);
      continue;
    }
    if (daemon.host) versions.insert(daemon.host->version);
    if (daemon.not_ready.empty()) continue;
    const std::string& role = daemon.member.role;
    if ((no_namenode && role != "coordinator") || (no_jobtracker && (role == "tasktracker" || role == "jobtracker"))) continue;
    // These two causes have findings of their own.
    const boost::json::object& status = facts.StatusOf(daemon.member.name);
    if (text::FlagOf(status, "metadata_disk_full") || text::FlagOf(status, "awaits_confirmation")) continue;
    // A standby that is not ready stops nothing.
    const bool spare = IsOfANode(daemon.member) || (facts.CountOf(role) > 1 && IsReplicatedMaster(daemon.member) &&
                                                    text::TextOf(facts.GroupOf(daemon.member.name), "role") != "active");
    const bool safe_mode = role == "namenode" && daemon.not_ready.find("safe mode") != std::string::npos;
    findings->push_back({.severity = spare ? Severity::kWarning : Severity::kCritical,
                         .kind = safe_mode ? "safe-mode" : "not-ready",
                         .subject = daemon.member.name,
                         .problem = safe_mode ? "is in safe mode: files can be read, not changed" : "runs, but is not ready",
                         .cause = daemon.not_ready,
                         .command = safe_mode     ? "tusk dfsadmin -report"
                                    : facts.local ? "tusk cluster logs " + daemon.member.name
                                                  : "tusk net check"});
  }
  if (versions.size() > 1) {
    std::string all;
    for (const std::string& version : versions) all += (all.empty() ? "" : ", ") + version;
    findings->push_back({Severity::kAdvice, "versions", "the cluster", "runs several versions: " + all,
                         "an upgrade that has not ended", "tusk dfsadmin -report"});
  }
}

std::vector<Finding> Diagnose(const ClusterFacts& facts) {
  std::vector<Finding> findings;
  if (!facts.start.empty() && std::ranges::none_of(facts.daemons, &DaemonFacts::answers)) {
    return {
        {Severity::kCritical, "stopped", "the local cluster", "does not run", "it was stopped, or its machine was", facts.start}};
  }
  DiagnoseDaemons(facts, &findings);
  DiagnoseMasters(facts, &findings);
  DiagnoseCoverage(facts, &findings);
  DiagnoseServices(facts, &findings);
  DiagnoseFiles(facts, &findings);
  DiagnoseJobs(facts, &findings);
  DiagnoseIngest(facts, &findings);
  DiagnoseTablets(facts, &findings);
  DiagnoseMachines(facts.here, facts.daemons, &findings);
  SortFindings(&findings);
  return findings;
}

}  // namespace tusk::cluster
