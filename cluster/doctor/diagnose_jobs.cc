#include <algorithm>

#include "cluster/doctor/diagnose.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

using Severity = Finding::Severity;

constexpr int64_t kRecentMs = 60 * 60 * 1000;  // a job that failed before is history
constexpr size_t kMaxJobs = 3;                 // that are named one by one

void DiagnoseTrackers(const boost::json::object& status, const ClusterFacts& facts, std::vector<Finding>* findings) {
  const auto& trackers = text::ListOf(status, "trackers");
  const auto alive = [](const boost::json::value& tracker) { return text::TextOf(text::ObjectOf(&tracker), "state") != "dead"; };
  if (std::ranges::none_of(trackers, alive)) {
    findings->push_back({Severity::kCritical, "no-tasktracker", "the JobTracker", "has no live TaskTracker: jobs wait",
                         trackers.empty() ? "none has registered yet" : "all have gone",
                         facts.local ? "tusk cluster restart down" : "tusk net check"});
    return;
  }
  for (const auto& entry : trackers) {
    const auto& tracker = text::ObjectOf(&entry);
    const std::string name = text::TextOf(tracker, "name");
    if (text::TextOf(tracker, "state") == "aside") {
      findings->push_back({Severity::kWarning, "tracker-aside", name, "gets no tasks for a while",
                           Count(static_cast<uint64_t>(text::WholeOf(tracker, "failures")), "task") + " failed there",
                           "tusk job list --all    (then tusk job diagnose JOB)"});
    }
    if (const std::string disks = text::TextOf(tracker, "disk_problem"); !disks.empty() && alive(entry)) {
      findings->push_back(
          {Severity::kWarning, "tracker-disk", name + "/tasktracker", "cannot use a disk", disks, "tusk job trackers"});
    }
    if (const std::string drain = text::TextOf(tracker, "drain"); !drain.empty() && alive(entry)) {
      findings->push_back({Severity::kAdvice, "tracker-drained", name + "/tasktracker", "is " + drain + ", and gets no tasks",
                           "an operator has taken it out of service", "tusk job undrain " + name});
    }
    const auto daemon =
        std::ranges::find(facts.daemons, name + "/tasktracker", [](const DaemonFacts& one) { return one.member.name; });
    if (text::TextOf(tracker, "state") == "dead" && daemon != facts.daemons.end() && daemon->answers()) {
      findings->push_back(
          {Severity::kWarning, "node-unheard", name + "/tasktracker", "answers here, but the JobTracker does not hear it",
           daemon->not_ready.empty() ? "the way from it to the JobTracker is broken" : daemon->not_ready, "tusk net check"});
    }
  }
}

}  // namespace

void DiagnoseJobs(const ClusterFacts& facts, std::vector<Finding>* findings) {
  for (const ClusterFacts::Stream& stream : facts.streams) {
    if (stream.drops_records) {
      findings->push_back({Severity::kWarning, "stream-drops-records", "the stream " + stream.name, "drops many records",
                           stream.stall_cause, "tusk stream status " + stream.name});
      continue;
    }
    findings->push_back({Severity::kWarning, "stream-stuck", "the stream " + stream.name, "does not go on", stream.stall_cause,
                         "tusk stream why-stuck " + stream.name});
  }
  const auto found = facts.statuses.find("jobtracker");
  if (found == facts.statuses.end()) return;
  const auto& status = text::ObjectOf(&found->second);
  DiagnoseTrackers(status, facts, findings);
  size_t failed = 0;
  for (const auto& entry : text::ListOf(status, "jobs")) {  // the newest first
    const auto& job = text::ObjectOf(&entry);
    if (text::TextOf(job, "state") != "FAILED" || text::WholeOf(job, "finished_ms") < facts.now_ms - kRecentMs) continue;
    if (++failed > kMaxJobs) continue;
    const std::string id = text::TextOf(job, "id");
    findings->push_back({Severity::kWarning, "job-failed", "the job " + text::TextOf(job, "name") + " (" + id + ")",
                         "failed within the last hour", text::TextOf(job, "failure"), "tusk job diagnose " + id});
  }
  if (failed > kMaxJobs) {
    findings->push_back({Severity::kWarning, "jobs-failed", Count(failed - kMaxJobs, "more job"), "failed within the last hour",
                         "", "tusk job list --all"});
  }
}

}  // namespace tusk::cluster
