// What the tablet servers say of the sorted tables.
#include "cluster/doctor/diagnose.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

std::string ShowWarningsOf(const std::string& server) { return "tusk logs " + server + " --level warning"; }

void DiagnoseOwnTablets(const std::string& server, const boost::json::object& status, std::vector<Finding>* findings) {
  if (const auto& failing = text::ListOf(status, "failing_tablets"); !failing.empty()) {
    findings->push_back({Finding::Severity::kCritical, "tablets-not-open", server,
                         "cannot open " + Count(failing.size(), "tablet") + ", whose rows cannot be read or written",
                         text::TextOf(text::ObjectOf(&failing.front()), "problem"), "tusk fsck /"});
  }
  if (const std::string problem = text::TextOf(status, "maintenance_problem"); !problem.empty()) {
    findings->push_back({Finding::Severity::kWarning, "tablet-maintenance-fails", server,
                         "cannot flush, split or move a tablet, or shorten its log", problem, ShowWarningsOf(server)});
  }
  for (const auto& entry : text::ListOf(status, "hot_tablets")) {
    const auto& tablet = text::ObjectOf(&entry);
    const std::string row = text::TextOf(tablet, "hot_row");
    findings->push_back({Finding::Severity::kAdvice, "tablet-hot", "the sorted table " + text::TextOf(tablet, "table"),
                         "has a tablet from row " + text::TextOf(tablet, "start") + " on " + server + " that gets " +
                             std::to_string(text::WholeOf(tablet, "requests_per_second")) + " requests a second",
                         row.empty() ? "that is more than tablets.split_rate, and a split would not spread them"
                                     : "most of them are for the row " + row + ", and a row cannot be split",
                         row.empty() ? "add a tablet server, or choose keys that spread the load"
                                     : "spread that row's data over several rows, or cache it in the clients"});
  }
}

void DiagnoseUnassignedTablets(const std::string& server, const boost::json::object& status, std::vector<Finding>* findings) {
  const int64_t count = text::WholeOf(status, "unassigned_tablets");
  if (count <= 0) return;
  std::string names;
  for (const auto& entry : text::ListOf(status, "tables")) {
    const auto& table = text::ObjectOf(&entry);
    if (text::WholeOf(table, "unassigned") > 0) names += (names.empty() ? ", in " : ", ") + text::TextOf(table, "table");
  }
  findings->push_back({Finding::Severity::kCritical, "tablets-unassigned", "the sorted tables",
                       "have " + Count(static_cast<uint64_t>(count), "tablet") + " without a server" + names,
                       "their server has gone, and no other has claimed them yet", ShowWarningsOf(server)});
}

}  // namespace

void DiagnoseTablets(const ClusterFacts& facts, std::vector<Finding>* findings) {
  // Without the NameNode no tablet can be opened or flushed, which is said of the NameNode.
  if (!facts.IsServed("namenode")) return;
  bool has_read_catalog = false;
  for (const DaemonFacts& daemon : facts.daemons) {
    if (daemon.member.role != "tabletserver" || !facts.statuses.contains(daemon.member.name)) continue;
    const boost::json::object& status = facts.StatusOf(daemon.member.name);
    DiagnoseOwnTablets(daemon.member.name, status, findings);
    // All servers follow the same catalog, but one that is not ready may have an old view of it.
    if (has_read_catalog || !daemon.not_ready.empty()) continue;
    has_read_catalog = true;
    DiagnoseUnassignedTablets(daemon.member.name, status, findings);
  }
}

}  // namespace tusk::cluster
