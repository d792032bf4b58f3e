#include "mapreduce/client/job_report.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <utility>

#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "common/cli/progress.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr {
namespace {

constexpr double kReduceShare = 0.5;  // of the work, of a job with reducers
constexpr std::chrono::seconds kPaceWindow{20};
constexpr std::chrono::milliseconds kMinSeen{500};
constexpr std::chrono::seconds kExplainedWait{3};
constexpr double kMinShare = 0.01;  // less says nothing about the rest

double Overall(const JobStatus& status) {
  if (status.reduces == 0) return status.map_progress;
  return status.map_progress * (1 - kReduceShare) + status.reduce_progress * kReduceShare;
}

std::string Percent(double fraction) { return std::to_string(static_cast<int>(std::clamp(fraction, 0.0, 1.0) * 100)) + "%"; }

std::string Elapsed(const JobStatus& status) {
  return FormatDuration(std::chrono::milliseconds(std::max<int64_t>(0, status.finished_ms - status.submitted_ms)));
}

}  // namespace

void PaceMeter::Add(std::chrono::milliseconds now, const JobStatus& status) {
  samples_.push_back({now, static_cast<double>(status.input_bytes) * status.map_progress, Overall(status)});
  while (samples_.size() > 2 && now - samples_[1].at >= kPaceWindow) samples_.pop_front();
}

Pace PaceMeter::pace() const {
  if (samples_.empty()) return {};
  const Sample &first = samples_.front(), &last = samples_.back();
  const double millis = static_cast<double>((last.at - first.at).count());
  if (last.at - first.at < kMinSeen) return {};
  Pace pace;
  // An output that was lost takes its map's progress back.
  pace.bytes_per_second = std::max(0.0, (last.bytes - first.bytes) * 1000 / millis);
  const double done = last.share - first.share;
  if (done >= kMinShare && last.share < 1) {
    pace.left = std::chrono::milliseconds(static_cast<int64_t>(millis * (1 - last.share) / done));
  }
  return pace;
}

std::string ProgressText(const JobStatus& status, const Pace& pace) {
  std::string text =
      " map " + Percent(status.map_progress) + " (" + std::to_string(status.maps_done) + "/" + std::to_string(status.maps) + ")";
  if (status.reduces > 0) {
    text += "  reduce " + Percent(status.reduce_progress) + " (" + std::to_string(status.reduces_done) + "/" +
            std::to_string(status.reduces) + ")";
  }
  if (status.map_progress < 1 && pace.bytes_per_second >= 1) {
    text += "  " + FormatBytes(static_cast<uint64_t>(pace.bytes_per_second)) + "/s";
  }
  if (pace.left && !status.finished()) text += "  " + FormatDuration(*pace.left) + " left";
  if (status.failed_attempts > 0) text += "  " + std::to_string(status.failed_attempts) + " failed attempts";
  if (status.slowest && !status.finished()) {
    const SlowAttempt& slowest = *status.slowest;
    const auto id = ParseAttemptId(slowest.id);
    text += "  slowest: " +
            (id.ok() ? (id->task.kind == TaskKind::kMap ? "map " : "reduce ") + std::to_string(id->task.index) : slowest.id);
    text += " on " + slowest.tracker + ", " + FormatDuration(std::chrono::milliseconds(slowest.running_ms)) + " (usual " +
            FormatDuration(std::chrono::milliseconds(slowest.usual_ms)) + ")";
  }
  return text;
}

ProgressLine::ProgressLine() : columns_(cli::StdErrColumns()) {}

ProgressLine::~ProgressLine() {
  if (drawn_) std::fputc('\n', stderr);
}

void ProgressLine::ExplainWait(const JobStatus& status) {
  const auto now = std::chrono::steady_clock::now();
  waiting_since_ = status.waiting.empty() ? std::nullopt : std::optional(waiting_since_.value_or(now));
  if (!waiting_since_ || now - *waiting_since_ < kExplainedWait || std::exchange(has_explained_wait_, true)) return;
  std::fprintf(stderr, "%s %s waits: %s\n", drawn_ ? "\n" : "", status.id.c_str(), status.waiting.c_str());
}

void ProgressLine::Show(const JobStatus& status) {
  ExplainWait(status);
  meter_.Add(std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch()), status);
  std::string text = ProgressText(status, meter_.pace());
  if (columns_ > 0) {
    if (text.size() >= columns_) text.resize(columns_ - 1);
    ::dprintf(STDERR_FILENO, "\r%s\033[K", text.c_str());  // The stream stderr would escape the control characters.
    drawn_ = true;
    return;
  }
  const int tenth = static_cast<int>(Overall(status) * 10);
  if (tenth == last_tenth_) return;
  last_tenth_ = tenth;
  std::fprintf(stderr, "%s\n", text.c_str());
}

std::string CountersText(const std::map<std::string, int64_t>& counters) {
  size_t width = 0;
  for (const auto& [name, value] : counters) width = std::max(width, name.size());
  std::string text;
  for (const auto& [name, value] : counters) {
    text += "  " + name + std::string(width - name.size() + 2, ' ') + std::to_string(value) + "\n";
  }
  return text;
}

std::string SummaryText(const JobStatus& status) {
  std::string text = status.id + " (" + status.name + ") ";
  switch (status.state) {
    case JobState::kSucceeded: text += "succeeded"; break;
    case JobState::kFailed: text += "failed"; break;
    case JobState::kKilled: text += "was killed"; break;
    case JobState::kRunning:
    case JobState::kCommitting: text += "goes on"; break;
  }
  text +=
      " in " + Elapsed(status) + ": " + std::to_string(status.maps) + " maps, " + std::to_string(status.reduces) + " reduces\n";
  return text + CountersText(status.counters);
}

std::string FailureText(const JobStatus& status) {
  return status.id + (status.state == JobState::kKilled ? " was killed: " : " failed: ") + status.failure;
}

std::string CountersJson(const std::map<std::string, int64_t>& counters) {
  return JsonObject([&](JsonWriter& json) {
    for (const auto& [name, value] : counters) json.Add(name, value);
  });
}

std::string SummaryJson(const JobStatus& status) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("id", status.id, "name", status.name, "state", JobStateName(status.state), "output", status.output);
    json.Add("maps", status.maps, "reduces", status.reduces);
    json.Add("millis", std::max<int64_t>(0, status.finished_ms - status.submitted_ms), "failed_attempts", status.failed_attempts);
    json.AddUnlessEmpty("failure", status.failure);
    json.Add("counters", RawJson{CountersJson(status.counters)});
  });
}

}  // namespace tusk::mr
