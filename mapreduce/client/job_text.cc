#include "mapreduce/client/job_text.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/cli/terminal_output.h"
#include "mapreduce/client/job_report.h"

namespace tusk::mr {
namespace {

int WholePercent(double share) { return static_cast<int>(100 * share); }

void AddJob(const JobStatus& job, JsonWriter& json) {
  json.Add("id", job.id, "name", job.name, "user", job.user, "queue", job.queue, "priority", job.priority);
  json.Add("state", JobStateName(job.state), "maps", job.maps, "maps_done", job.maps_done, "reduces", job.reduces);
  json.Add("reduces_done", job.reduces_done, "map_progress", job.map_progress, "reduce_progress", job.reduce_progress);
  json.Add("failed_attempts", job.failed_attempts, "killed_attempts", job.killed_attempts);
  json.Add("running_attempts", job.running_attempts, "output", job.output, "submitted_ms", job.submitted_ms);
  json.Add("finished_ms", job.finished_ms, "failure", job.failure);
  json.AddUnlessEmpty("waiting", job.waiting);
}

}  // namespace

const char* TrackerState(const TrackerStatus& tracker) {
  if (!tracker.alive) return "dead";
  if (tracker.drain) return tracker.drain->is_drained ? "drained" : "draining";
  return tracker.set_aside ? "aside" : "alive";
}

std::string DrainWaitText(const TrackerStatus& tracker) {
  static constexpr size_t kNamedJobs = 3;
  std::string text;
  const auto add = [&text](const std::string& what, const std::vector<std::string>& ids) {
    if (!ids.empty()) text += (text.empty() ? "" : ", and for ") + what;
    for (size_t i = 0; i < std::min(ids.size(), kNamedJobs); ++i) text += (i == 0 ? " " : ", ") + ids[i];
    if (ids.size() > kNamedJobs) text += " and " + std::to_string(ids.size() - kNamedJobs) + " more";
  };
  if (tracker.running > 0) text = std::to_string(tracker.running) + (tracker.running == 1 ? " running task" : " running tasks");
  add("a free slot elsewhere for the stream", tracker.drain->streams);
  add("the use of its map output by", tracker.drain->jobs);
  return tracker.name + " waits until " + TimeText(tracker.drain->deadline_ms) + " for " +
         (text.empty() ? "its TaskTracker to report" : text);
}

std::string TimeText(int64_t wall_ms) { return wall_ms == 0 ? "-" : tusk::TimeText(wall_ms); }

std::string JobListText(const std::vector<JobStatus>& jobs) {
  std::array<char, 256> line{};
  constexpr char kHead[] = "%-26s %-10s %6s %7s  %-19s  %-10s %-10s %-9s ";
  std::snprintf(line.data(), line.size(), kHead, "JOB", "STATE", "MAPS", "REDUCES", "SUBMITTED", "USER", "QUEUE", "PRIORITY");
  std::string text = std::string(line.data()) + "NAME\n";
  for (const JobStatus& job : jobs) {
    const std::string maps = std::to_string(WholePercent(job.map_progress)) + "%";
    const std::string reduces = std::to_string(WholePercent(job.reduce_progress)) + "%";
    std::snprintf(line.data(), line.size(), kHead, job.id.c_str(), std::string(JobStateName(job.state)).c_str(), maps.c_str(),
                  reduces.c_str(), TimeText(job.submitted_ms).c_str(), cli::ListedName(job.user).c_str(), job.queue.c_str(),
                  job.priority.c_str());
    text += line.data() + cli::ListedName(job.name) + "\n";
  }
  return text;
}

std::string QueryText(const history::JobQuery& query) {
  std::string text = query.statement.empty() ? "" : "  statement\n    ";
  for (const char c : query.statement) text += c == '\n' ? std::string("\n    ") : std::string(1, c);
  if (!text.empty()) text += "\n";
  if (!query.stages.empty()) text += "  stages\n";
  for (const history::QueryStage& stage : query.stages) {
    text += "    " + cli::ListedName(stage.name) + ": " + std::to_string(stage.tasks_done) + " of " +
            std::to_string(stage.tasks) + " done\n";
  }
  return text;
}

std::string JobText(const JobStatus& job, const std::vector<AttemptInfo>& attempts, bool all, const history::JobQuery& query) {
  const auto tasks = [](const char* what, uint32_t done, uint32_t of, double share) {
    return what + std::to_string(done) + " of " + std::to_string(of) + " (" + std::to_string(WholePercent(share)) + "%)";
  };
  std::string text = job.id + "  " + std::string(JobStateName(job.state)) + "  " + job.name + "\n";
  text += "  user " + job.user + ", queue " + job.queue + ", priority " + job.priority + ", output " + job.output + "\n";
  text += "  submitted " + TimeText(job.submitted_ms) + ", finished " + TimeText(job.finished_ms) + "\n";
  text += "  " + tasks("maps ", job.maps_done, job.maps, job.map_progress) + ", " +
          tasks("reduces ", job.reduces_done, job.reduces, job.reduce_progress) + "\n";
  text += "  attempts: " + std::to_string(job.running_attempts) + " running, " + std::to_string(job.failed_attempts) +
          " failed, " + std::to_string(job.killed_attempts) + " killed\n";
  if (!job.failure.empty()) text += "  why: " + job.failure + "\n";
  if (!job.waiting.empty()) text += "  waits: " + job.waiting + "\n";
  for (const AttemptInfo& attempt : attempts) {
    if (!all && attempt.state != "FAILED" && attempt.state != "RUNNING") continue;
    text += "  " + attempt.id + " " + attempt.state + " on " + attempt.tracker;
    if (attempt.state == "RUNNING") text += ", " + std::to_string(WholePercent(attempt.progress)) + "%";
    text += attempt.message.empty() ? "\n" : ": " + attempt.message + "\n";
  }
  text += QueryText(query);
  if (!job.counters.empty()) text += "  counters\n";
  return text + CountersText(job.counters);
}

std::string JobListJson(const std::vector<JobStatus>& jobs) {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const JobStatus& job : jobs) json.Object([&] { AddJob(job, json); });
  });
  return text;
}

std::string JobJson(const JobStatus& job, const std::vector<AttemptInfo>& attempts, const history::JobQuery& query) {
  return JsonObject([&](JsonWriter& json) {
    AddJob(job, json);
    json.AddUnlessEmpty("statement", query.statement);
    if (!query.stages.empty()) {
      json.Array("stages", query.stages, [&](const history::QueryStage& stage) {
        json.Object("name", stage.name, "tasks", stage.tasks, "tasks_done", stage.tasks_done);
      });
    }
    json.Add("counters", RawJson{CountersJson(job.counters)});
    json.Array("attempts", attempts, [&](const AttemptInfo& attempt) {
      json.Object("id", attempt.id, "state", attempt.state, "tracker", attempt.tracker, "log_url", attempt.log_url, "progress",
                  attempt.progress, "started_ms", attempt.started_ms, "finished_ms", attempt.finished_ms, "message",
                  attempt.message);
    });
  });
}

std::string TrackersText(const std::vector<TrackerStatus>& trackers) {
  std::array<char, 400> line{};
  constexpr char kHead[] = "%-24s %-9s %9s %12s %7s %6s  ";
  std::snprintf(line.data(), line.size(), kHead, "TASKTRACKER", "STATE", "MAP SLOTS", "REDUCE SLOTS", "RUNNING", "FAILED");
  std::string text = std::string(line.data()) + "HOST\n";
  for (const TrackerStatus& tracker : trackers) {
    std::snprintf(line.data(), line.size(), kHead, tracker.name.c_str(), TrackerState(tracker),
                  std::to_string(tracker.map_slots).c_str(), std::to_string(tracker.reduce_slots).c_str(),
                  std::to_string(tracker.running).c_str(), std::to_string(tracker.failures).c_str());
    text += line.data() + tracker.host + "\n";
  }
  for (const TrackerStatus& tracker : trackers) {
    if (!tracker.alive) continue;
    if (tracker.drain && !tracker.drain->is_drained) text += DrainWaitText(tracker) + "\n";
    if (!tracker.disk_problem.empty()) text += tracker.name + ": " + tracker.disk_problem + "\n";
  }
  return text;
}

std::string TrackersJson(const std::vector<TrackerStatus>& trackers) {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const TrackerStatus& tracker : trackers) {
      json.Object([&] {
        json.Add("name", tracker.name, "host", tracker.host, "state", TrackerState(tracker), "map_slots", tracker.map_slots);
        json.Add("reduce_slots", tracker.reduce_slots, "running", tracker.running, "failed", tracker.failures);
        json.AddUnlessEmpty("disk_problem", tracker.disk_problem);
        if (!tracker.drain) return;
        json.Object("drain", [&] {
          json.Add("drained", tracker.drain->is_drained, "deadline_ms", tracker.drain->deadline_ms);
          json.Array("streams", tracker.drain->streams);
          json.Array("jobs", tracker.drain->jobs);
        });
      });
    }
  });
  return text;
}

}  // namespace tusk::mr
