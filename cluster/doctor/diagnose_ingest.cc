// What the ingest server says of the tables that it writes.
#include "cluster/doctor/diagnose.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {

void DiagnoseIngest(const ClusterFacts& facts, std::vector<Finding>* findings) {
  const auto status = facts.statuses.find("ingest");
  // Without the NameNode no table gets on, which is said of the NameNode.
  if (status == facts.statuses.end() || !facts.statuses.contains("namenode")) return;
  for (const auto& entry : text::ListOf(text::ObjectOf(&status->second), "tables")) {
    const auto& table = text::ObjectOf(&entry);
    const std::string problem = text::TextOf(table, "problem");
    if (problem.empty()) continue;
    findings->push_back({Finding::Severity::kWarning, "rows-not-moved", "the table " + text::TextOf(table, "table"),
                         "has rows that cannot be moved into Parquet; beyond ingest.backlog its appends are refused", problem,
                         "tusk logs ingest --level warning"});
  }
}

}  // namespace tusk::cluster
