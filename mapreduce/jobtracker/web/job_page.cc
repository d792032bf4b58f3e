#include "mapreduce/jobtracker/web/job_page.h"

#include <algorithm>

#include "common/base/units.h"
#include "common/http/page_frame.h"
#include "common/http/url.h"
#include "mapreduce/history/diagnosis.h"
#include "mapreduce/history/difference.h"
#include "mapreduce/history/job_query.h"
#include "mapreduce/history/record_json.h"
#include "mapreduce/history/task_statistics.h"
#include "mapreduce/jobtracker/web/markup.h"
#include "mapreduce/jobtracker/web/timeline.h"

namespace tusk::mr::jobtracker {
namespace {

using history::AttemptRecord;
using history::JobRecord;
using history::Outcome;
using history::TaskRecord;
using http::EscapeHtml;

constexpr size_t kMaxShownAttempts = 500;

size_t CountRunning(const JobRecord& record, TaskKind kind) {
  size_t running = 0;
  for (const TaskRecord& task : record.tasks) {
    if (task.kind != kind) continue;
    running += static_cast<size_t>(std::count_if(task.attempts.begin(), task.attempts.end(), [](const AttemptRecord& attempt) {
      return attempt.outcome == Outcome::kRunning;
    }));
  }
  return running;
}

std::string Stage(const std::string& name, const std::string& figure, double share, const std::string& more) {
  return "<li><h3>" + name + "</h3><b>" + figure + "</b>" + ShareBar(name + " " + figure, share) + "<small>" + more +
         "</small></li>\n";
}

std::string TaskStage(const JobRecord& record, TaskKind kind, uint32_t done, uint32_t all, int64_t millis) {
  const size_t running = CountRunning(record, kind);
  return Stage(kind == TaskKind::kMap ? "maps" : "reduces", std::to_string(done) + " of " + std::to_string(all),
               all == 0 ? 1 : static_cast<double>(done) / all,
               running > 0 ? std::to_string(running) + " running" : DurationText(millis));
}

// maps -> shuffle -> reduces -> output
std::string StagesHtml(const JobRecord& record) {
  const history::JobSummary& job = record.job;
  const history::Stages stages = history::StagesOf(record);
  std::string html =
      "<h2>Stages</h2>\n<ol class=stages>\n" + TaskStage(record, TaskKind::kMap, job.maps_done, job.maps, stages.maps_ms);
  if (job.reduces > 0) {
    const auto reduces = history::DoneTasks(record, TaskKind::kReduce);
    const auto bytes = static_cast<uint64_t>(std::max<int64_t>(0, history::SumOf(reduces, "REDUCE_SHUFFLE_BYTES")));
    const double wait = history::MedianOf(
        reduces, [](const TaskRecord& task) { return static_cast<double>(task.Count("REDUCE_SHUFFLE_MILLIS")); });
    html += Stage("shuffle", FormatBytes(bytes), static_cast<double>(reduces.size()) / job.reduces,
                  reduces.empty() ? "no reducer has ended" : "median " + DurationText(static_cast<int64_t>(wait)));
    html += TaskStage(record, TaskKind::kReduce, job.reduces_done, job.reduces, stages.reduces_ms);
  }
  const bool published = job.outcome == Outcome::kSucceeded;
  return html + Stage("output", published ? "published" : "not published", published ? 1 : 0, EscapeHtml(job.output)) + "</ol>\n";
}

std::string QueryHtml(const history::JobQuery& query) {
  std::string html;
  if (!query.statement.empty()) html += "<h2>Statement</h2>\n<pre class=statement>" + EscapeHtml(query.statement) + "</pre>\n";
  if (query.stages.empty()) return html;
  html += "<h2>Stages of the query</h2>\n<table class=\"pairs query\">\n";
  for (const history::QueryStage& stage : query.stages) {
    const std::string figure = std::to_string(stage.tasks_done) + " of " + std::to_string(stage.tasks) + " done";
    html += "<tr><th scope=row>" + EscapeHtml(stage.name) + "</th><td class=tasks>" + figure +
            ShareBar(figure, stage.tasks == 0 ? 1 : static_cast<double>(stage.tasks_done) / stage.tasks) + "</td></tr>\n";
  }
  return html + "</table>\n";
}

std::string NotesHtml(const JobRecord& record) {
  const history::JobSummary& job = record.job;
  const std::string after = " after " + DurationText(job.millis()) + ".";
  std::string html = "<ul class=notes aria-label=\"What is wrong\">\n";
  switch (job.outcome) {
    case Outcome::kRunning: html += "<li class=good><strong>Runs</strong> for " + DurationText(job.millis()) + ".</li>\n"; break;
    case Outcome::kSucceeded: html += "<li class=good><strong>Succeeded</strong>" + after + "</li>\n"; break;
    case Outcome::kFailed:
      html += "<li class=bad><strong>Failed</strong>" + after + " " + EscapeHtml(job.failure) + "</li>\n";
      break;
    case Outcome::kKilled:
      html += "<li class=warn><strong>Killed</strong>" + after + " " + EscapeHtml(job.failure) + "</li>\n";
      break;
  }
  if (history::HasTooManyTasksToShow(job)) {
    return html + "<li>" + std::to_string(job.maps_done) + " of " + std::to_string(job.maps) + " maps and " +
           std::to_string(job.reduces_done) + " of " + std::to_string(job.reduces) + " reduces are done. " +
           EscapeHtml(history::TooManyTasksText(job)) + ".</li>\n</ul>\n";
  }
  for (const history::Finding& finding : history::Diagnose(record)) {
    html += "<li class=warn><strong>" + EscapeHtml(finding.kind) + "</strong>: " + EscapeHtml(finding.problem) + "<p>" +
            EscapeHtml(finding.advice) + "</p></li>\n";
  }
  return html + "</ul>\n";
}

struct ShownAttempt {
  const TaskRecord* task;
  const AttemptRecord* attempt;
};

// Those that went wrong first, then those that run, then the longest.
std::vector<ShownAttempt> ChooseAttempts(const JobRecord& record) {
  std::vector<ShownAttempt> attempts;
  for (const TaskRecord& task : record.tasks) {
    for (const AttemptRecord& attempt : task.attempts) attempts.push_back({&task, &attempt});
  }
  const auto rank = [](const ShownAttempt& one) {
    const Outcome outcome = one.attempt->outcome;
    return outcome == Outcome::kFailed ? 0 : outcome == Outcome::kRunning ? 1 : outcome == Outcome::kKilled ? 2 : 3;
  };
  std::stable_sort(attempts.begin(), attempts.end(), [&rank](const ShownAttempt& a, const ShownAttempt& b) {
    if (rank(a) != rank(b)) return rank(a) < rank(b);
    return a.attempt->millis() > b.attempt->millis();
  });
  return attempts;
}

std::string AttemptRow(const JobRecord& record, const ShownAttempt& one, int64_t now_ms) {
  const std::string name = history::AttemptName(record.job, *one.task, *one.attempt);
  const std::string logs = history::LogFolder(record.job, *one.task, *one.attempt);
  const int64_t end = one.attempt->finished_ms == 0 ? now_ms : one.attempt->finished_ms;
  std::string html = "<tr><th scope=row>" + name + "</th><td>" + OutcomeHtml(one.attempt->outcome);
  if (one.attempt->outcome == Outcome::kRunning)
    html += " " + std::to_string(static_cast<int>(100 * one.attempt->progress)) + "%";
  html += "</td><td>" + EscapeHtml(one.attempt->tracker) + "</td><td class=n>" +
          DurationText(one.attempt->started_ms - record.job.submitted_ms) + "</td><td class=n>" +
          DurationText(one.attempt->started_ms == 0 ? 0 : end - one.attempt->started_ms) + "</td><td>" +
          std::string(LocalityName(one.attempt->locality)) + "</td><td>";
  if (!logs.empty()) {
    for (const std::string stream : {"stdout", "stderr"}) {
      html += "<a href=\"" + EscapeHtml(logs + stream) + "\" aria-label=\"" + stream + " of " + name + "\">" + stream + "</a> ";
    }
  }
  return html + "</td><td>" + EscapeHtml(one.attempt->message) + "</td></tr>\n";
}

std::string AttemptsHtml(const JobRecord& record, int64_t now_ms) {
  const std::vector<ShownAttempt> attempts = ChooseAttempts(record);
  std::string html = "<h2>Attempts (" + std::to_string(attempts.size()) + ")</h2>\n";
  if (attempts.empty()) return html;
  html +=
      "<div class=wide role=region tabindex=0 aria-label=Attempts><table>\n<thead><tr><th scope=col>attempt</th>"
      "<th scope=col>outcome</th><th scope=col>tracker</th><th scope=col class=n>began after</th><th scope=col class=n>took</th>"
      "<th scope=col>input in its</th><th scope=col>printed</th><th scope=col>why</th></tr></thead>\n<tbody>\n";
  for (size_t i = 0; i < std::min(attempts.size(), kMaxShownAttempts); ++i) html += AttemptRow(record, attempts[i], now_ms);
  html += "</tbody></table></div>\n";
  if (attempts.size() > kMaxShownAttempts) {
    html += "<p class=muted>The first " + std::to_string(kMaxShownAttempts) + "; <a href=\"/jobs/" + record.job.id +
            ".json\">JSON</a> has all.</p>\n";
  }
  return html;
}

std::string PairsHtml(const std::string& heading, const std::vector<std::pair<std::string, std::string>>& pairs, bool numbers) {
  if (pairs.empty()) return {};
  std::string html = "<h2>" + heading + "</h2>\n<table class=pairs>\n";
  for (const auto& [name, value] : pairs) {
    html +=
        "<tr><th scope=row>" + EscapeHtml(name) + "</th><td" + (numbers ? " class=n>" : ">") + EscapeHtml(value) + "</td></tr>\n";
  }
  return html + "</table>\n";
}

}  // namespace

std::string JobPage(const JobRecord& given, int64_t now_ms, const std::string& stream) {
  JobRecord record = given;
  history::JobSummary& job = record.job;
  if (job.finished_ms == 0) job.finished_ms = std::max(now_ms, job.submitted_ms);
  std::vector<std::pair<std::string, std::string>> counters;
  for (const auto& [name, value] : job.counters) counters.emplace_back(name, std::to_string(value));
  std::string main = "<h1>" + EscapeHtml(job.name) + " <small>" + job.id + "</small></h1>\n";
  if (job.outcome == Outcome::kRunning) main += "<div class=\"tools console-only\">" + KillButton(job) + "</div>\n";
  main += NotesHtml(record) + QueryHtml(history::QueryOfJob(job));
  const bool has_tasks = !history::HasTooManyTasksToShow(job);
  if (has_tasks) main += stream.empty() ? StagesHtml(record) : stream;
  main += "<p class=muted>Submitted by " + EscapeHtml(job.user) + " at " + http::MomentText(job.submitted_ms) + " to the queue " +
          EscapeHtml(job.queue) + " with priority " + EscapeHtml(job.priority) + "; " + std::to_string(job.trackers) +
          " TaskTrackers with " + std::to_string(job.map_slots) + " map slots and " + std::to_string(job.reduce_slots) +
          " reduce slots." + (has_tasks ? " <a href=\"/jobs/" + job.id + ".json\">JSON</a>" : "") + "</p>\n";
  if (has_tasks)
    main += "<h2>What ran when</h2>\n" + TimelineHtml(record, job.finished_ms) + AttemptsHtml(record, job.finished_ms);
  std::erase_if(job.arguments, [](const auto& argument) { return history::DescribesQuery(argument.first); });
  main += PairsHtml("Counters", counters, true) + PairsHtml("Arguments", job.arguments, false);
  return http::FramePage({.title = job.name + " " + job.id, .links = {{"/", "Jobs"}}, .styles = {"jobs.css"}}, main);
}

}  // namespace tusk::mr::jobtracker
