#include "mapreduce/client/history_text.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/job_text.h"
#include "mapreduce/history/task_statistics.h"

namespace tusk::mr {
namespace {

using history::AttemptRecord;
using history::Change;
using history::JobRecord;
using history::TaskRecord;

std::string MillisText(int64_t millis) { return FormatDuration(std::chrono::milliseconds(millis)); }

std::string Left(std::string text, size_t width) {
  if (text.size() < width) text.resize(width, ' ');
  return text;
}
std::string Right(const std::string& text, size_t width) {
  return text.size() < width ? std::string(width - text.size(), ' ') + text : text;
}

// "maps   8  median 20.0 s  longest 25.0 s: map 3 on node1"
std::string TasksLine(const JobRecord& record, TaskKind kind) {
  const auto tasks = history::DoneTasks(record, kind);
  if (tasks.empty()) return {};
  const auto longest = *std::max_element(tasks.begin(), tasks.end(), [](const TaskRecord* a, const TaskRecord* b) {
    return a->winner()->millis() < b->winner()->millis();
  });
  const double median =
      history::MedianOf(tasks, [](const TaskRecord& task) { return static_cast<double>(task.winner()->millis()); });
  const bool map = kind == TaskKind::kMap;
  return "  " + Left(map ? "maps" : "reduces", 8) + Right(std::to_string(tasks.size()), 6) + "  median " +
         MillisText(static_cast<int64_t>(median)) + ", longest " + MillisText(longest->winner()->millis()) + ": " +
         (map ? "map " : "reduce ") + std::to_string(longest->index) + " on " + longest->winner()->tracker + "\n";
}

std::string LocalityLine(const JobRecord& record) {
  size_t known = 0, node = 0, rack = 0;
  for (const TaskRecord* map : history::DoneTasks(record, TaskKind::kMap)) {
    const history::Locality locality = map->winner()->locality;
    known += locality == history::Locality::kUnknown ? 0 : 1;
    node += locality == history::Locality::kNode ? 1 : 0;
    rack += locality == history::Locality::kRack ? 1 : 0;
  }
  if (known == 0) return {};
  return "  input   " + Right(std::to_string(known), 6) + "  maps: on its node " + std::to_string(node) + ", in its rack " +
         std::to_string(rack) + ", farther away " + std::to_string(known - node - rack) + "\n";
}

std::string AttemptLine(const JobRecord& record, const TaskRecord& task, const AttemptRecord& attempt) {
  const bool runs = attempt.outcome == history::Outcome::kRunning;
  const int64_t millis = runs ? std::max<int64_t>(0, record.job.finished_ms - attempt.started_ms) : attempt.millis();
  std::string text = "  " + history::AttemptName(record.job, task, attempt) + " " + std::string(OutcomeName(attempt.outcome)) +
                     " on " + attempt.tracker + (runs ? " for " : " after ") + MillisText(millis);
  return text + (attempt.message.empty() ? "\n" : ": " + attempt.message + "\n");
}

std::string ChangeText(const Change& change) {
  if (change.before == 0 || change.before == change.after) return {};
  const double percent = 100 * (static_cast<double>(change.after) / static_cast<double>(change.before) - 1);
  char text[32];
  std::snprintf(text, sizeof text, std::abs(percent) < 10 ? "%+.1f %%" : "%+.0f %%", percent);
  return text;
}

void AddPairs(std::string_view key, const std::vector<Change>& changes, JsonWriter& json) {
  json.Object(key, [&] {
    for (const Change& change : changes) json.Array(change.name, std::array{change.before, change.after});
  });
}

}  // namespace

std::string HistoryText(const JobRecord& record, bool all) {
  const history::JobSummary& job = record.job;
  std::string text = job.id + "  " + std::string(OutcomeName(job.outcome)) + "  " + job.name + "\n";
  text += "  user " + job.user + ", queue " + job.queue + ", priority " + job.priority + ", output " + job.output + "\n";
  text += "  submitted " + TimeText(job.submitted_ms) + ", took " + MillisText(job.millis()) + "\n";
  if (!job.failure.empty()) text += "  why: " + job.failure + "\n";
  const history::Stages stages = history::StagesOf(record);
  text += "  waiting " + MillisText(stages.waiting_ms) + ", maps " + MillisText(stages.maps_ms) + ", reduces after them " +
          MillisText(stages.reduces_ms) + ", publishing " + MillisText(stages.publishing_ms) + "\n";
  text += "  " + std::to_string(job.trackers) + " TaskTrackers with " + std::to_string(job.map_slots) + " map slots and " +
          std::to_string(job.reduce_slots) + " reduce slots\n";
  text += TasksLine(record, TaskKind::kMap) + TasksLine(record, TaskKind::kReduce) + LocalityLine(record);
  text += "  attempts: " + std::to_string(job.failed_attempts) + " failed, " + std::to_string(job.killed_attempts) + " killed\n";
  for (const TaskRecord& task : record.tasks) {
    for (const AttemptRecord& attempt : task.attempts) {
      const bool wanted = attempt.outcome == history::Outcome::kFailed || attempt.outcome == history::Outcome::kRunning;
      if (all || wanted) text += AttemptLine(record, task, attempt);
    }
  }
  text += QueryText(history::QueryOfJob(job));
  if (!job.counters.empty()) text += "  counters\n";
  return text + CountersText(job.counters);
}

std::string DifferenceText(const JobRecord& before, const JobRecord& after) {
  const history::Difference difference = history::Compare(before, after);
  size_t width = 20;
  for (const Change& change : difference.counters) width = std::max(width, change.name.size());
  const size_t column = std::max<size_t>({before.job.id.size(), after.job.id.size(), 14}) + 2;
  const auto line = [&](const std::string& name, const std::string& a, const std::string& b, const std::string& change) {
    std::string row = Left(name, width) + Right(a, column) + Right(b, column) + (change.empty() ? "" : Right(change, 10));
    return row.substr(0, row.find_last_not_of(' ') + 1) + "\n";
  };
  std::string text = line("", before.job.id, after.job.id, "");
  text += line("", before.job.name, after.job.name, "");
  text += line("", std::string(OutcomeName(before.job.outcome)), std::string(OutcomeName(after.job.outcome)), "");
  for (const Change& change : difference.times) {
    text += line(change.name, MillisText(change.before), MillisText(change.after), ChangeText(change));
  }
  for (const Change& change : difference.counters) {
    text += line(change.name, std::to_string(change.before), std::to_string(change.after), ChangeText(change));
  }
  return text + (difference.counters.empty() ? "all counters are equal\n" : "");
}

std::string DifferenceJson(const JobRecord& before, const JobRecord& after) {
  const history::Difference difference = history::Compare(before, after);
  return JsonObject([&](JsonWriter& json) {
    json.Array("jobs", std::array{before.job.id, after.job.id});
    AddPairs("times_ms", difference.times, json);
    AddPairs("counters", difference.counters, json);
  });
}

std::string DiagnosisText(const history::JobSummary& job, const std::vector<history::Finding>& findings) {
  std::string text =
      job.id + " (" + job.name + ") " + std::string(OutcomeName(job.outcome)) + " after " + MillisText(job.millis()) + ": ";
  text += findings.empty() ? "nothing found\n"
                           : std::to_string(findings.size()) + (findings.size() == 1 ? " finding\n" : " findings\n");
  for (const history::Finding& finding : findings) {
    text += "- " + finding.kind + ": " + finding.problem + "\n  " + finding.advice + "\n";
  }
  return text;
}

std::string DiagnosisJson(const history::JobSummary& job, const std::vector<history::Finding>& findings) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("job", job.id);
    json.Array("findings", findings, [&](const history::Finding& finding) {
      json.Object("kind", finding.kind, "problem", finding.problem, "advice", finding.advice);
    });
  });
}

}  // namespace tusk::mr
