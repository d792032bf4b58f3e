#include "workflow/page/pages.h"

#include <algorithm>

#include "common/base/units.h"
#include "common/http/page_frame.h"
#include "common/http/query_parameters.h"
#include "common/http/url.h"
#include "workflow/core/explain.h"
#include "workflow/page/flow_overview.h"
#include "workflow/page/graph.h"

namespace tusk::http {
std::span<const PageFile> SchedulerPageFiles();  // The build makes it with tusk_pages.
}

namespace tusk::flow {
namespace {

using http::EscapeHtml;

constexpr size_t kRecentRuns = 10, kGridRuns = 40, kListedFlows = 200;

std::string_view SignOf(std::string_view state) {
  constexpr std::pair<std::string_view, std::string_view> kSigns[] = {
      {"succeeded", "&#10003;"}, {"failed", "&#10005;"},  {"timed_out", "!"},      {"killed", "&#9632;"},  {"skipped", "&ndash;"},
      {"running", "&#9658;"},    {"stopping", "&#9633;"}, {"retrying", "&#8635;"}, {"waiting", "&hellip;"}};
  const auto* found =
      std::find_if(std::begin(kSigns), std::end(kSigns), [state](const auto& sign) { return sign.first == state; });
  return found == std::end(kSigns) ? "&middot;" : found->second;
}

std::string StateText(std::string_view state) {
  return "<span class=\"state " + std::string(state) + "\">" + (state == "timed_out" ? "timed out" : std::string(state)) +
         "</span>";
}

std::string Elapsed(int64_t begin_ms, int64_t end_ms, int64_t now_ms) {
  return begin_ms == 0
             ? ""
             : FormatDuration(std::chrono::milliseconds(std::max<int64_t>((end_ms == 0 ? now_ms : end_ms) - begin_ms, 0)));
}

// `heads` and `rows` are markup.
std::string ScrollingTable(const std::string& label, const std::string& kind, const std::vector<std::string>& heads,
                           const std::string& rows) {
  std::string table =
      "<div class=wide tabindex=0 role=region aria-label=\"" + label + "\"><table class=\"" + kind + "\"><thead><tr>";
  for (const std::string& head : heads) table += "<th scope=col>" + head + "</th>";
  return table + "</tr></thead>\n<tbody>" + rows + "</tbody></table></div>\n";
}

// `cells` are markup. The first one is the row's header.
std::string TableRow(const std::vector<std::string>& cells, const std::string& kind = "") {
  std::string row = "<tr class=\"" + kind + "\"><th scope=row>" + cells.front() + "</th>";
  for (size_t cell = 1; cell < cells.size(); ++cell) row += "<td>" + cells[cell] + "</td>";
  return row + "</tr>\n";
}

struct FlowView {
  const Scheduler& scheduler;
  const std::string& name;
  const FlowRecord& record;
  const int64_t now_ms;
  const bool is_in_utc;
  const FlowOverview overview = OverviewOf(scheduler, name, record, now_ms);
  const ZonePtr shown_zone = is_in_utc ? Zone::Utc() : overview.zone;

  std::string Time(int64_t time_s) const { return FormatTime(time_s, *shown_zone); }
  bool ShowsOtherZone() const { return shown_zone->name() != overview.zone->name(); }
  std::string Address() const { return "/flows/" + http::PercentEncode(name, ""); }
  std::string Address(int64_t time_s) const { return Address() + "/" + http::PercentEncode(Time(time_s), ":"); }
  std::string Link() const { return "<a href=\"" + Address() + "\">" + EscapeHtml(name) + "</a>"; }
  std::string Schedule() const {
    if (!overview.flow) return "";
    if (overview.flow->options.schedule.empty()) return "on request";
    return "<code>" + EscapeHtml(overview.flow->options.schedule) + "</code>" +
           (ShowsOtherZone() ? " in " + EscapeHtml(overview.zone->name()) : "");
  }

  // Only the console shows the buttons, and its script sends their requests.
  std::string Button(const std::string& action, const std::string& text, const Run* run = nullptr) const {
    return "<button data-action=flows/" + action + " data-flow=\"" + EscapeHtml(name) + "\"" +
           (run == nullptr ? "" : " data-time=" + std::to_string(run->time_s)) + (action == "kill" ? " class=away>" : ">") +
           text + "</button>";
  }
  std::string FlowButtons() const {
    return Button("run", "Run now") + (record.paused ? Button("resume", "Resume") : Button("pause", "Pause"));
  }
  std::string RunButtons(const Run& run) const {
    if (!HasEnded(run.state)) return Button("kill", "Kill", &run);
    const bool has_failed = run.state != RunState::kSucceeded && run.state != RunState::kSkipped;
    return Button("rerun", "Rerun", &run) + (has_failed ? Button("rerun-failed", "Rerun failed steps", &run) : "");
  }

  std::string Cell(const Run& run, std::string_view state, const std::string& step = "") const {
    const std::string label = EscapeHtml((step.empty() ? "" : step + " at ") + Time(run.time_s) + ": " + std::string(state));
    return "<a class=\"cell state " + std::string(state) + "\" href=\"" + Address(run.time_s) + "\" title=\"" + label +
           "\" aria-label=\"" + label + "\">" + std::string(SignOf(state)) + "</a>";
  }

  // Returns up to `count` runs before `end_s`, oldest first.
  std::vector<const Run*> Latest(size_t count, int64_t end_s) const {
    std::vector<const Run*> runs;
    for (auto at = record.runs.lower_bound(end_s); at != record.runs.begin() && runs.size() < count;)
      runs.push_back(&(--at)->second);
    std::reverse(runs.begin(), runs.end());
    return runs;
  }

  std::string Row() const {
    std::string recent, state(overview.state);
    for (const Run* const run : Latest(kRecentRuns, kEndOfTime)) recent += Cell(*run, NameOf(run->state));
    if (overview.late > 0) state += ", <span class=warn>" + std::to_string(overview.late) + " late</span>";
    if (overview.failed > 0) state += ", <span class=bad>" + std::to_string(overview.failed) + " failed</span>";
    const auto next_s = scheduler.NextRunTime(name);
    return TableRow({Link(), EscapeHtml(record.owner), state, Schedule(), next_s ? Time(*next_s) : "",
                     "<span class=recent>" + recent + "</span>"});
  }

  std::string Why(std::optional<int64_t> time_s) const {
    const Result<std::string> text = Explain(scheduler, name, time_s, now_ms, shown_zone.get());
    return "<pre>" + EscapeHtml(text.ok() ? *text : text.status().message()) + "</pre>\n";
  }

  std::string Grid(const std::vector<const Run*>& runs) const {
    std::vector<std::string> heads{"Step"}, whole{"Run"};
    std::vector<std::map<std::string_view, StepState>> states;
    for (const Run* const run : runs) {
      heads.push_back("<a href=\"" + Address(run->time_s) + "\">" + Time(run->time_s).substr(0, 16) + "</a>");
      whole.push_back(Cell(*run, NameOf(run->state)));
      states.emplace_back();
      for (const StepRun& step : run->steps) states.back()[step.name] = step.state;
    }
    std::string rows = TableRow(whole, "whole");
    for (const Step& step : overview.flow ? std::span<const Step>(overview.flow->steps) : std::span<const Step>()) {
      std::vector<std::string> cells{EscapeHtml(step.name)};
      for (size_t column = 0; column < runs.size(); ++column) {
        const auto state = states[column].find(step.name);
        cells.push_back(state == states[column].end() ? "" : Cell(*runs[column], NameOf(state->second), step.name));
      }
      rows += TableRow(cells);
    }
    std::string grid = ScrollingTable("Grid of runs", "grid", heads, rows) + "<ul class=legend>";
    for (const std::string_view state :
         {"succeeded", "failed", "timed_out", "killed", "skipped", "running", "retrying", "waiting", "queued"})
      grid += "<li><span class=\"cell state " + std::string(state) + "\" aria-hidden=true>" + std::string(SignOf(state)) +
              "</span> " + StateText(state) + "</li>";
    return grid + "</ul>\n";
  }

  std::string FlowPage(int64_t end_s) const {
    const std::vector<const Run*> runs = Latest(kGridRuns, end_s);
    std::string page = "<h1>" + EscapeHtml(name) + " <small>" + std::string(overview.state) + "</small></h1>\n<p>It belongs to " +
                       EscapeHtml(record.owner) + ". Schedule: " + Schedule() + ". Times are in " +
                       EscapeHtml(shown_zone->name()) + ".</p>\n<div class=\"tools console-only\">" + FlowButtons() + "</div>\n";
    if (overview.flow) page += "<h2>Steps</h2>\n" + StepGraph(*overview.flow, nullptr);
    page += "<h2>Runs</h2>\n" + (runs.empty() ? "<p>There are none.</p>\n" : Grid(runs));
    if (!runs.empty() && runs.front() != &record.runs.begin()->second)
      page += "<p><a href=\"" + Address() + "?before=" + http::PercentEncode(Time(runs.front()->time_s), ":") +
              "\">Earlier runs</a></p>\n";
    return page + "<h2>What it waits for</h2>\n" + Why(std::nullopt);
  }

  std::string RunPage(const Run& run) const {
    std::string page =
        "<h1>" + Link() + " at " + Time(run.time_s) + " <small>" + StateText(NameOf(run.state)) + "</small></h1>\n";
    page += "<div class=\"tools console-only\">" + RunButtons(run) + "</div>\n";
    if (run.state != RunState::kSucceeded) page += Why(run.time_s);
    page += "<table class=pairs>" + TableRow({"Made by", std::string(NameOf(run.cause))}) +
            TableRow({"Reruns", std::to_string(run.reruns)});
    // The steps get this date as ${day}.
    if (ShowsOtherZone())
      page += TableRow({"Day in " + EscapeHtml(overview.zone->name()), FormatTime(run.time_s, *overview.zone).substr(0, 10)});
    if (run.started_ms != 0)
      page +=
          TableRow({"Started", Time(run.started_ms / 1000)}) + TableRow({"Took", Elapsed(run.started_ms, run.ended_ms, now_ms)});
    page += "</table>\n";
    std::string steps, inputs;
    for (const StepRun& step : run.steps) {
      const Attempt last = step.attempts.empty() ? Attempt() : step.attempts.back();
      steps += TableRow({EscapeHtml(step.name), StateText(NameOf(step.state)) + (step.kept ? " (kept)" : ""),
                         std::to_string(step.tries), Elapsed(last.started_ms, last.ended_ms, now_ms), EscapeHtml(last.job),
                         "<span class=message>" + EscapeHtml(step.result.message) + "</span>"});
    }
    for (const Input& input : run.inputs)
      inputs += TableRow({(input.kind == Input::Kind::kTable ? "table " : "") + EscapeHtml(input.name),
                          input.version.empty() ? "missing" : EscapeHtml(input.version)});
    if (!steps.empty()) {
      page += "<h2>Steps</h2>\n" + (overview.flow && run.revision == record.revision ? StepGraph(*overview.flow, &run) : "") +
              ScrollingTable("Steps", "", {"Step", "State", "Attempts", "Took", "Job", "Message"}, steps) +
              "<p><code>tusk flow logs " + EscapeHtml(name) + " " + Time(run.time_s) +
              "</code> prints what the steps wrote.</p>\n";
    }
    return inputs.empty() ? page : page + "<h2>Inputs</h2>\n" + ScrollingTable("Inputs", "", {"Input", "Version"}, inputs);
  }
};

http::Response FramedPage(const std::string& title, const std::string& main) {
  http::Response response{
      .content_type = "text/html; charset=utf-8",
      .body =
          http::FramePage({.title = title, .links = {{"/flows", "Flows"}, {"/", "Scheduler"}}, .styles = {"flows.css"}}, main)};
  http::Protect(response);
  return response;
}

http::Response FlowListPage(const Scheduler& scheduler, const http::Request& request, const std::string& viewer, int64_t now_ms) {
  const std::string search = http::QueryText(request, "q"), start = http::QueryText(request, "start");
  const auto& flows = scheduler.state().flows;
  std::string rows, next;
  size_t count = 0;
  for (auto at = flows.lower_bound(start); at != flows.end(); ++at) {
    const auto& [name, record] = *at;
    if ((!viewer.empty() && record.owner != viewer) || name.find(search) == std::string::npos) continue;
    if (++count > kListedFlows) {
      next = "<p><a href=\"/flows?q=" + http::PercentEncode(search, "") + "&amp;start=" + http::PercentEncode(name, "") +
             "\">More flows</a></p>\n";
      break;
    }
    rows += FlowView{scheduler, name, record, now_ms, request.query.contains("utc")}.Row();
  }
  std::string page = "<h1>Flows</h1>\n<form class=\"tools console-only\" role=search><label>Name <input name=q value=\"" +
                     EscapeHtml(search) + "\"></label><button>Search</button></form>\n";
  if (!rows.empty()) {
    page += ScrollingTable("All flows", "", {"Flow", "Owner", "State", "Schedule", "Next run", "Latest runs"}, rows) + next;
  } else if (!search.empty() || !start.empty()) {
    page += "<p>None matches.</p>\n";
  } else {
    page += std::string(viewer.empty() ? "<p>There are none." : "<p>You own none.") +
            " <code>tusk flow add FILE</code> adds one.</p>\n";
  }
  return FramedPage("Flows", page);
}

}  // namespace

std::span<const http::PageFile> FlowPageFiles() { return http::SchedulerPageFiles(); }

http::Response ServeFlows(const Scheduler& scheduler, const http::Request& request, const std::string& viewer, int64_t now_ms) {
  const bool as_json = http::QueryText(request, "format") == "json";
  const std::string rest = request.path.substr(std::min(request.path.size(), std::string_view("/flows/").size()));
  if (rest.empty())
    return as_json ? http::Response::Json(FlowsJson(scheduler, viewer, now_ms))
                   : FlowListPage(scheduler, request, viewer, now_ms);

  const std::string name = rest.substr(0, rest.find('/')), time = rest.substr(std::min(name.size() + 1, rest.size()));
  const auto found = scheduler.state().flows.find(name);
  if (found == scheduler.state().flows.end() || (!viewer.empty() && found->second.owner != viewer))
    return http::Response::Error(404, "there is no flow " + name + " that you may see; /flows lists them");
  const FlowView view{scheduler, name, found->second, now_ms, request.query.contains("utc")};
  const std::string written = time.empty() ? http::QueryText(request, "before") : time;
  const Result<TimeSpan> span = written.empty() ? TimeSpan{kEndOfTime, kEndOfTime} : ParseTime(written, *view.overview.zone);
  if (!span.ok()) return http::Response::Error(400, span.status().message());
  const auto run = found->second.runs.lower_bound(span->begin_s);
  if (!time.empty() && (run == found->second.runs.end() || run->first >= span->end_s))
    return http::Response::Error(404, name + " has no run at " + time + "; tusk flow why says why");
  if (as_json)
    return http::Response::Json(
        FlowJson(scheduler, name, time.empty() ? std::nullopt : std::optional(run->first), now_ms).value());
  return FramedPage(name, time.empty() ? view.FlowPage(span->begin_s) : view.RunPage(run->second));
}

}  // namespace tusk::flow
