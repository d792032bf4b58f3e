// Judges the groups of NameNodes and JobTrackers, by the object "group" in the /status.json of each master.
#include <algorithm>
#include <set>

#include "cluster/doctor/diagnose.h"
#include "common/base/time_text.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

struct MasterGroupKind {
  std::string role, noun, command, setting, what_stops;
};

std::vector<MasterGroupKind> MasterGroupKinds() {
  return {{"namenode", "NameNode", "tusk haadmin", "dfs.namenode_address", "no file can be read or written"},
          {"jobtracker", "JobTracker", "tusk haadmin --jobtracker", "mapreduce.jobtracker_address", "no job or stream goes on"},
          {"scheduler", "scheduler", "tusk haadmin --scheduler", "scheduler.address", "no workflow goes on"}};
}

void DiagnoseMissingLeader(const ClusterFacts& facts, const MasterGroupKind& kind, std::vector<Finding>* findings) {
  std::vector<const Member*> silent, running;
  for (const DaemonFacts& daemon : facts.daemons) {
    if (daemon.member.role != kind.role) continue;
    if (daemon.refuses_access()) return;  // Nothing is known about the group, and another finding says so.
    (daemon.answers() || facts.waiting_masters.contains(daemon.member.name) ? running : silent).push_back(&daemon.member);
  }
  Finding finding{Finding::Severity::kCritical,
                  "no-active-master",
                  "the " + kind.noun + "s",
                  "have no active one: " + kind.what_stops,
                  "a majority runs, but has not elected one; the masters may not reach each other",
                  "tusk net check"};
  const auto waits = [&](const Member* master) { return facts.waiting_masters.contains(master->name); };
  if (!running.empty() && std::ranges::all_of(running, waits)) {
    finding.cause = facts.waiting_masters.at(running.front()->name);
    finding.command = kind.command + " status";
  } else if (silent.size() >= running.size()) {
    finding.cause = std::to_string(running.size()) + " of " + std::to_string(running.size() + silent.size()) +
                    " run, and more than half are needed";
    finding.command = RestartCommand(*silent.front(), facts.local);
    if (!running.empty()) {
      finding.command += "    (if the others are lost for good: tusk haadmin -forceRecovery " + running.front()->name + ")";
    }
  }
  findings->push_back(std::move(finding));
}

void DiagnoseMembership(const ClusterFacts& facts, const MasterGroupKind& kind, std::vector<Finding>* findings) {
  const auto& members = text::ListOf(facts.GroupOf(kind.role), "members");
  if (members.size() > facts.CountOf(kind.role)) {
    std::string addresses;
    for (const auto& member : members)
      addresses += (addresses.empty() ? "" : ",") + text::TextOf(text::ObjectOf(&member), "address");
    findings->push_back({Finding::Severity::kWarning, "masters-not-listed", kind.setting, "lacks some of the " + kind.noun + "s",
                         "programs that start while the listed ones are down cannot find the others",
                         "set it to " + addresses + " on all machines"});
  }
  const auto voters =
      std::ranges::count_if(members, [](const auto& member) { return text::FlagOf(text::ObjectOf(&member), "votes"); });
  if (voters > 0 && voters % 2 == 0) {
    findings->push_back(
        {Finding::Severity::kAdvice, "masters-even", "the " + kind.noun + "s",
         "have " + std::to_string(voters) + " voters, which survive no more failures than " + std::to_string(voters - 1),
         "a change of members is incomplete", kind.command + " member list"});
  }
}

// A running DataNode learns of new NameNodes, and a coordinator needs none.
void DiagnoseOutdatedLists(const ClusterFacts& facts, std::vector<Finding>* findings) {
  const auto namenodes =
      static_cast<int64_t>(std::min(text::ListOf(facts.GroupOf("namenode"), "members").size(), facts.CountOf("namenode")));
  for (const DaemonFacts& daemon : facts.daemons) {
    if (!daemon.host || daemon.member.role == "datanode" || daemon.member.role == "coordinator") continue;
    const int64_t listed = daemon.host->listed_namenodes;
    if (listed == 0 || listed >= namenodes) continue;
    findings->push_back(
        {Finding::Severity::kWarning, "masters-not-known", daemon.member.name,
         "was started with " + std::to_string(listed) + " of the " + std::to_string(namenodes) + " NameNodes in its settings",
         "it may not find the successor of a master that crashes", RestartCommand(daemon.member, facts.local)});
  }
}

}  // namespace

void DiagnoseMasters(const ClusterFacts& facts, std::vector<Finding>* findings) {
  DiagnoseOutdatedLists(facts, findings);
  for (const MasterGroupKind& kind : MasterGroupKinds()) {
    if (facts.CountOf(kind.role) > 1 && !facts.statuses.contains(kind.role)) DiagnoseMissingLeader(facts, kind, findings);
    DiagnoseMembership(facts, kind, findings);
    std::set<std::string> told;
    for (const DaemonFacts& daemon : facts.daemons) {
      if (daemon.member.role != kind.role) continue;
      // A full disk makes a master unfit to lead, and has a finding of its own.
      if (text::FlagOf(facts.StatusOf(daemon.member.name), "metadata_disk_full")) continue;
      for (const auto& problem : text::ListOf(facts.GroupOf(daemon.member.name), "problems")) {
        if (!problem.is_string() || !told.emplace(problem.get_string()).second) continue;
        findings->push_back({Finding::Severity::kWarning, "master-group", daemon.member.name, "reports a problem of its group",
                             std::string(problem.get_string()), kind.command + " status"});
      }
    }
  }
}

std::string DescribeLeaders(const ClusterFacts& facts) {
  std::string text;
  for (const MasterGroupKind& kind : MasterGroupKinds()) {
    const boost::json::object& group = facts.GroupOf(kind.role);
    if (text::ListOf(group, "members").size() < 2 || text::TextOf(group, "role") != "active") continue;
    text += "The active " + kind.noun + " is " + text::TextOf(group, "address") + ", since " +
            TimeText(text::WholeOf(group, "change_time_ms"), "%Y-%m-%d %H:%M:%S UTC", true) + ": " +
            text::TextOf(group, "change_reason") + "\n";
  }
  return text;
}

}  // namespace tusk::cluster
