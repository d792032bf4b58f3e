#include "mapreduce/jobtracker/web/job_list_page.h"

#include <algorithm>
#include <functional>

#include "common/http/page_frame.h"
#include "common/http/url.h"
#include "mapreduce/jobtracker/web/markup.h"

namespace tusk::mr::jobtracker {
namespace {

using http::EscapeHtml;

std::string Note(const char* kind, const std::string& strong, const std::string& rest) {
  return "<li class=" + std::string(kind) + "><strong>" + strong + "</strong>" + rest + "</li>\n";
}

// The names of those for which it holds.
std::string NamesHtml(const JobListing& listing, const std::function<bool(const ListedTracker&)>& holds) {
  std::string names;
  for (const ListedTracker& one : listing.trackers) {
    if (holds(one)) names += (names.empty() ? "" : ", ") + EscapeHtml(one.tracker.name);
  }
  return names;
}

std::string HealthHtml(const JobListing& listing) {
  const auto alive = static_cast<size_t>(std::count_if(listing.trackers.begin(), listing.trackers.end(),
                                                       [](const ListedTracker& one) { return one.tracker.alive; }));
  std::string notes;
  if (!listing.ready.ok()) notes += Note("bad", "Not ready:", " " + EscapeHtml(listing.ready.message()));
  if (alive == 0) {
    notes += Note("bad", "No TaskTracker is alive:", " jobs wait. Start one with <code>tusk tasktracker</code>.");
  } else if (alive < listing.trackers.size()) {
    notes += Note("warn", "Not heard any more:", " " + NamesHtml(listing, [](auto& one) {
                                                   return !one.tracker.alive;
                                                 }) + ". What ran there runs elsewhere.");
  }
  if (const std::string aside = NamesHtml(listing, [](auto& one) { return one.set_aside; }); !aside.empty()) {
    notes += Note("warn", "Set aside for an hour:",
                  " " + aside + ". Tasks of several jobs failed there: look at its disk, its memory and its log.");
  }
  if (const std::string names = NamesHtml(listing, [](auto& one) { return !one.drain.empty(); }); !names.empty()) {
    notes += Note("warn", "Out of service:", " " + names + ". <code>tusk job trackers</code> shows what a drain waits for.");
  }
  for (const ListedTracker& one : listing.trackers) {
    if (!one.tracker.alive || one.tracker.disk_problem.empty()) continue;
    notes +=
        Note("warn", "A disk of " + EscapeHtml(one.tracker.name) + " is not used:", " " + EscapeHtml(one.tracker.disk_problem));
  }
  if (listing.waiting_for_trackers) {
    notes += Note("warn", "Just started:", " jobs from before go on when their TaskTrackers have registered.");
  }
  for (const std::string& problem : listing.group_problems) {
    notes += Note("warn", "The group of JobTrackers has a problem:", " " + EscapeHtml(problem));
  }
  if (notes.empty()) notes = Note("good", "Ready.", " " + std::to_string(alive) + " TaskTrackers are alive.");
  if (!listing.leadership.empty()) notes += Note("good", "Active JobTracker:", " " + EscapeHtml(listing.leadership));
  return "<ul class=notes aria-label=Health>\n" + notes + "</ul>\n";
}

std::string TasksCell(const std::string& label, uint32_t done, uint32_t all, double progress) {
  if (all == 0) return "<td class=tasks>none</td>";
  const std::string text = std::to_string(done) + " of " + std::to_string(all);
  return "<td class=tasks>" + text + ShareBar(label + " " + std::to_string(static_cast<int>(100 * progress)) + "%", progress) +
         "</td>";
}

std::string ActivityHtml(const ListedJob& one) {
  if (one.job.waiting.empty()) return std::to_string(one.running_attempts) + " attempts";
  return "<span class=warn>waits</span><small class=why>" + EscapeHtml(one.job.waiting) + "</small>";
}

std::string JobsHtml(const JobListing& listing, bool running) {
  std::string rows;
  size_t count = 0;
  for (const ListedJob& one : listing.jobs) {
    const history::JobSummary& job = one.job;
    if ((job.outcome == history::Outcome::kRunning) != running) continue;
    ++count;
    rows += "<tr><th scope=row><a href=\"/jobs/" + job.id + "\">" + EscapeHtml(job.name) + "</a><small>" + job.id +
            "</small></th><td>" + (running ? ActivityHtml(one) : OutcomeHtml(job.outcome)) + "</td>" +
            TasksCell("maps of " + job.id, job.maps_done, job.maps, one.map_progress) +
            TasksCell("reduces of " + job.id, job.reduces_done, job.reduces, one.reduce_progress) + "<td>" +
            EscapeHtml(job.user) + "</td><td>" + EscapeHtml(job.queue) + "<small>" + EscapeHtml(job.priority) +
            "</small></td><td>" + http::MomentText(job.submitted_ms) + "</td><td class=n>" +
            DurationText((job.finished_ms == 0 ? listing.now_ms : job.finished_ms) - job.submitted_ms) + "</td>";
    if (running) rows += "<td class=\"n console-only\">" + (one.viewer_may_kill ? KillButton(job) : "") + "</td>";
    rows += "</tr>\n";
  }
  const std::string heading = running ? "Running" : "Ended";
  std::string html = "<h2>" + heading + " (" + std::to_string(count) + ")</h2>\n";
  if (count == 0 && listing.search.page > 1) return "";
  if (count == 0 && listing.search.has_filter()) return html + "<p class=muted>None matches.</p>\n";
  if (count == 0) return html + "<p class=muted>" + (running ? "No job runs." : "No job has ended lately.") + "</p>\n";
  return html + "<div class=wide role=region tabindex=0 aria-label=" + heading +
         "><table class=jobs>\n<thead><tr><th scope=col>job</th><th scope=col>" + (running ? "runs" : "outcome") +
         "</th><th scope=col>maps</th><th scope=col>reduces</th><th scope=col>user</th><th scope=col>queue</th><th "
         "scope=col>submitted</th>"
         "<th scope=col class=n>took</th>" +
         (running ? "<th scope=col class=\"n console-only\">action</th>" : "") + "</tr></thead>\n<tbody>\n" + rows +
         "</tbody></table></div>\n";
}

std::string TrackersHtml(const JobListing& listing) {
  std::string html = "<h2>TaskTrackers (" + std::to_string(listing.trackers.size()) + ")</h2>\n";
  if (listing.trackers.empty()) return html;
  html +=
      "<div class=wide role=region tabindex=0 aria-label=TaskTrackers><table>\n<thead><tr><th scope=col>name</th><th "
      "scope=col>state</th>"
      "<th scope=col>rack</th><th scope=col class=n>maps</th><th scope=col class=n>reduces</th>"
      "<th scope=col class=n>failed attempts</th></tr></thead>\n<tbody>\n";
  for (const ListedTracker& one : listing.trackers) {
    const Tracker& tracker = one.tracker;
    const std::string address = "http://" + tracker.host + ":" + std::to_string(tracker.http_port) + "/";
    const auto slots = [](uint32_t running, uint32_t all) {
      return "<td class=n>" + std::to_string(running) + " of " + std::to_string(all) + "</td>";
    };
    html += "<tr><th scope=row><a href=\"" + EscapeHtml(address) + "\">" + EscapeHtml(tracker.name) + "</a></th><td>" +
            (!tracker.alive       ? "<span class=bad>dead</span>"
             : !one.drain.empty() ? "<span class=warn>" + one.drain + "</span>"
             : one.set_aside      ? "<span class=warn>set aside</span>"
                                  : "<span class=good>alive</span>") +
            "</td><td>" + EscapeHtml(tracker.rack) + "</td>" + slots(one.running_maps, tracker.map_slots) +
            slots(one.running_reduces, tracker.reduce_slots) + "<td class=n>" + std::to_string(tracker.failures) + "</td></tr>\n";
  }
  return html + "</tbody></table></div>\n";
}

}  // namespace

std::string JobListPage(const JobListing& listing) {
  std::string main = "<h1>JobTracker</h1>\n" + HealthHtml(listing) + JobSearchForm(listing.search) + JobsHtml(listing, true) +
                     JobsHtml(listing, false);
  const auto link = [&listing](size_t page, const std::string& text) {
    return "<p><a href=\"" + EscapeHtml(JobSearchQuery(listing.search, page)) + "\">" + text + "</a></p>\n";
  };
  if (listing.more_jobs > 0) main += link(listing.search.page + 1, "And " + std::to_string(listing.more_jobs) + " older ones.");
  if (listing.search.page > 1) main += link(listing.search.page - 1, "Newer jobs");
  main += "<p class=muted><code>tusk job list --all</code> also shows the jobs of the history.</p>\n";
  return http::FramePage({.title = "JobTracker", .links = {{"/", "Jobs"}}, .styles = {"jobs.css"}}, main + TrackersHtml(listing));
}

}  // namespace tusk::mr::jobtracker
