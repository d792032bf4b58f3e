// The ends of all logs at a glance: how many records of which level and form, the last errors, and what was said about speed.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "cluster/logs/all_logs.h"

namespace tusk::cluster {

struct LogEntry {
  std::string daemon;
  LogLine line;
};

// The records of all, in order of time.
std::vector<LogEntry> InOrder(std::vector<DaemonLog> logs);

struct LogCounts {
  std::string daemon;
  size_t lines = 0;                // of its file; those without a time are stack traces, or what a library printed
  size_t with_time = 0, json = 0;  // records
  size_t errors = 0, warnings = 0, info = 0, debug = 0;  // a fatal one is an error
};

struct LogSummary {
  std::vector<LogCounts> counts;
  std::vector<LogEntry> errors;  // the last 5
  std::vector<LogEntry> speed;   // the last 10
};

LogSummary Summarize(const std::vector<DaemonLog>& logs);

}  // namespace tusk::cluster
