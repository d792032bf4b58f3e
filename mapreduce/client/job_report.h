// What somebody who waits for a job sees: a line of progress, and the counters at the end.
//
// Thread: main.
#pragma once

#include <chrono>
#include <deque>
#include <optional>
#include <string>

#include "mapreduce/client/job_client.h"

namespace tusk::mr {

struct Pace {
  double bytes_per_second = 0;                    // of input; 0: unknown
  std::optional<std::chrono::milliseconds> left;  // until the end
};

// How fast a job is now: over the last 20 s that it was seen, whenever it began. Time comes in as an argument.
class PaceMeter {
 public:
  void Add(std::chrono::milliseconds now, const JobStatus& status);
  Pace pace() const;

 private:
  struct Sample {
    std::chrono::milliseconds at{};
    double bytes = 0, share = 0;  // of the input; of all work
  };
  std::deque<Sample> samples_;
};

// " map 53% (12/20)  reduce 3% (0/4)  132 M/s  12.0 s left  slowest: map 7 on node3, 45.0 s (usual 12.0 s)"; what is unknown is
// left out.
std::string ProgressText(const JobStatus& status, const Pace& pace);

// On a terminal one line, redrawn; elsewhere a line for every tenth of the work.
class ProgressLine {
 public:
  ProgressLine();
  ~ProgressLine();  // ends the line
  void Show(const JobStatus& status);

 private:
  void ExplainWait(const JobStatus& status);

  const size_t columns_;  // 0: no terminal
  PaceMeter meter_;
  int last_tenth_ = -1;
  bool drawn_ = false;
  // Since when the job has been waiting for slots, and whether the reason was shown.
  std::optional<std::chrono::steady_clock::time_point> waiting_since_;
  bool has_explained_wait_ = false;
};

// "job_1_0001 (wordcount) succeeded in 4.2 s: 20 maps, 1 reduces" and the counters, one a line, by name.
std::string SummaryText(const JobStatus& status);
// For a job that has failed or was killed: "job_1_0001 was killed: REASON". The JobTracker also kills jobs by itself.
std::string FailureText(const JobStatus& status);
std::string SummaryJson(const JobStatus& status);
std::string CountersText(const std::map<std::string, int64_t>& counters);
std::string CountersJson(const std::map<std::string, int64_t>& counters);

}  // namespace tusk::mr
