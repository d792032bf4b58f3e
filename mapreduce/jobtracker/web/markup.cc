#include "mapreduce/jobtracker/web/markup.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>

#include "common/base/units.h"
#include "common/http/url.h"

namespace tusk::mr::jobtracker {

std::string DurationText(int64_t millis) { return FormatDuration(std::chrono::milliseconds(std::max<int64_t>(0, millis))); }

std::string PercentOf(double part, double whole) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.2f%%", whole <= 0 ? 0 : std::clamp(100 * part / whole, 0.0, 100.0));
  return text.data();
}

std::string ShareBar(const std::string& label, double share) {
  const std::string said = label.empty() ? "aria-hidden=true" : "role=img aria-label=\"" + http::EscapeHtml(label) + "\"";
  return "<svg class=bar " + said + "><rect class=used x=0 width=" + PercentOf(share, 1) + " height=100% /></svg>";
}

std::string OutcomeHtml(history::Outcome outcome) {
  const std::string word(OutcomeName(outcome));
  switch (outcome) {
    case history::Outcome::kSucceeded: return "<span class=good>" + word + "</span>";
    case history::Outcome::kFailed: return "<span class=bad>" + word + "</span>";
    case history::Outcome::kKilled: return "<span class=warn>" + word + "</span>";
    case history::Outcome::kRunning: break;
  }
  return word;
}

std::string KillButton(const history::JobSummary& job) {
  const std::string id = http::EscapeHtml(job.id);
  return "<button class=away data-action=jobs/kill data-job=\"" + id + "\" data-name=\"" + http::EscapeHtml(job.name) +
         "\" aria-label=\"Kill " + id + "\">Kill</button>";
}

}  // namespace tusk::mr::jobtracker
