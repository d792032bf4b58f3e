// When each attempt of a job ran, and where: a row for each TaskTracker, a bar for each attempt, one above the other where they
// ran at the same time.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "mapreduce/history/record.h"

namespace tusk::mr::jobtracker {

struct TimelineBar {
  const history::TaskRecord* task = nullptr;
  const history::AttemptRecord* attempt = nullptr;
  int64_t begin = 0, end = 0;  // milliseconds since the submission
  size_t lane = 0;
};
struct TimelineRow {
  std::string tracker;
  std::vector<TimelineBar> bars;  // by begin
  size_t lanes = 0;
};
// By name. `end_ms`: of attempts that run. Of more than `max_bars` attempts the longest are shown.
std::vector<TimelineRow> LayOut(const history::JobRecord& record, int64_t end_ms, size_t max_bars);

std::string TimelineHtml(const history::JobRecord& record, int64_t end_ms);

}  // namespace tusk::mr::jobtracker
