#include "mapreduce/jobtracker/web/timeline.h"

#include <algorithm>
#include <map>

#include "common/http/url.h"
#include "mapreduce/jobtracker/web/markup.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr size_t kMaxBars = 2000;
constexpr int kLaneHeight = 12, kBarHeight = 10;
constexpr double kThinnest = 0.0015;  // of the width: seen, however short it was
constexpr int kTicks = 4;

std::string Bar(const char* kind, double begin, double end, double whole, size_t lane) {
  const double width = std::max(end - begin, kThinnest * whole);
  return "<rect class=" + std::string(kind) + " x=" + PercentOf(std::min(begin, whole - width), whole) +
         " width=" + PercentOf(width, whole) + " y=" + std::to_string(lane * kLaneHeight + 1) +
         " height=" + std::to_string(kBarHeight) + ">";
}

const char* KindOf(const TimelineBar& bar) {
  switch (bar.attempt->outcome) {
    case history::Outcome::kFailed: return "failed";
    case history::Outcome::kKilled: return "killed";
    default: return bar.task->kind == TaskKind::kMap ? "map" : "reduce";
  }
}

std::string BarHtml(const TimelineBar& bar, double whole) {
  const bool map = bar.task->kind == TaskKind::kMap;
  const std::string title = "<title>" + std::string(map ? "map " : "reduce ") + std::to_string(bar.task->index) + ", " +
                            DurationText(bar.end - bar.begin) + ", " + std::string(OutcomeName(bar.attempt->outcome)) +
                            "</title></rect>";
  const auto begin = static_cast<double>(bar.begin), end = static_cast<double>(bar.end);
  std::string html = Bar(KindOf(bar), begin, end, whole, bar.lane) + title;
  // A reducer first waits for maps and fetches.
  const int64_t shuffle = bar.attempt == bar.task->winner() ? bar.task->Count("REDUCE_SHUFFLE_MILLIS") : 0;
  if (shuffle > 0) {
    html += Bar("shuffle", begin, std::min(end, begin + static_cast<double>(shuffle)), whole, bar.lane) + title;
  }
  return html;
}

}  // namespace

std::vector<TimelineRow> LayOut(const history::JobRecord& record, int64_t end_ms, size_t max_bars) {
  std::vector<TimelineBar> bars;
  for (const history::TaskRecord& task : record.tasks) {
    for (const history::AttemptRecord& attempt : task.attempts) {
      if (attempt.started_ms == 0) continue;  // a launch that nobody remembers
      const int64_t end = attempt.finished_ms == 0 ? end_ms : attempt.finished_ms;
      const int64_t begin = std::max<int64_t>(0, attempt.started_ms - record.job.submitted_ms);
      bars.push_back({&task, &attempt, begin, std::max(begin, end - record.job.submitted_ms), 0});
    }
  }
  if (bars.size() > max_bars) {
    const auto longer = [](const TimelineBar& a, const TimelineBar& b) { return a.end - a.begin > b.end - b.begin; };
    std::nth_element(bars.begin(), bars.begin() + static_cast<ptrdiff_t>(max_bars), bars.end(), longer);
    bars.resize(max_bars);
  }
  std::stable_sort(bars.begin(), bars.end(), [](const TimelineBar& a, const TimelineBar& b) { return a.begin < b.begin; });
  std::map<std::string, TimelineRow> rows;
  std::map<std::string, std::vector<int64_t>> free_from;  // of each lane
  for (TimelineBar& bar : bars) {
    TimelineRow& row = rows[bar.attempt->tracker];
    std::vector<int64_t>& lanes = free_from[bar.attempt->tracker];
    const auto lane = std::find_if(lanes.begin(), lanes.end(), [&bar](int64_t from) { return from <= bar.begin; });
    bar.lane = static_cast<size_t>(lane - lanes.begin());
    if (lane == lanes.end()) {
      lanes.push_back(bar.end);
    } else {
      *lane = bar.end;
    }
    row.tracker = bar.attempt->tracker;
    row.lanes = lanes.size();
    row.bars.push_back(bar);
  }
  std::vector<TimelineRow> result;
  for (auto& [tracker, row] : rows) result.push_back(std::move(row));
  return result;
}

std::string TimelineHtml(const history::JobRecord& record, int64_t end_ms) {
  const std::vector<TimelineRow> rows = LayOut(record, end_ms, kMaxBars);
  if (rows.empty()) return "<p>No attempt has begun.</p>\n";
  size_t shown = 0, all = 0;
  for (const TimelineRow& row : rows) shown += row.bars.size();
  for (const history::TaskRecord& task : record.tasks) all += task.attempts.size();
  const int64_t whole = std::max<int64_t>(1, end_ms - record.job.submitted_ms);
  std::string html = "<ul class=legend>";
  for (const auto& [kind, word] : {std::pair{"map", "map"},
                                   {"shuffle", "reduce: waits and fetches"},
                                   {"reduce", "reduce"},
                                   {"failed", "failed"},
                                   {"killed", "killed"}}) {
    html += "<li><svg class=bar aria-hidden=true><rect class=" + std::string(kind) + " width=100% height=100% /></svg>" + word +
            "</li>";
  }
  html += "</ul>\n<table class=timeline>\n<thead><tr><th scope=col>tracker</th><th scope=col><span class=ticks>";
  for (int tick = 0; tick <= kTicks; ++tick)
    html += "<span>" + (tick == 0 ? "0" : DurationText(whole * tick / kTicks)) + "</span>";
  html += "</span></th></tr></thead>\n<tbody>\n";
  for (const TimelineRow& row : rows) {
    const std::string name = http::EscapeHtml(row.tracker);
    html += "<tr><th scope=row>" + name + "</th><td><svg class=lanes role=img aria-label=\"" + std::to_string(row.bars.size()) +
            " attempts on " + name + "\" height=" + std::to_string(row.lanes * kLaneHeight) + ">";
    for (const TimelineBar& bar : row.bars) html += BarHtml(bar, static_cast<double>(whole));
    html += "</svg></td></tr>\n";
  }
  html += "</tbody></table>\n";
  if (shown < all)
    html += "<p class=muted>The " + std::to_string(shown) + " longest of " + std::to_string(all) + " attempts.</p>\n";
  return html;
}

}  // namespace tusk::mr::jobtracker
