#include "cluster/logs/log_summary.h"

#include <algorithm>
#include <string_view>

namespace tusk::cluster {
namespace {

constexpr size_t kLastErrors = 5, kLastAboutSpeed = 10;

bool IsError(const LogLine& line) { return line.level == 'E' || line.level == 'F'; }

// Slow requests, disks and peers; a loop or a process that did not get on.
bool IsAboutSpeed(const LogLine& line) {
  static constexpr std::string_view kWords[] = {"slow", " took ", "stood still", "has not come round", "goes on after"};
  return line.level != 'D' &&
         std::ranges::any_of(kWords, [&](std::string_view word) { return line.message.find(word) != std::string::npos; });
}

std::vector<LogEntry> LastOf(std::vector<LogEntry> entries, bool (*wanted)(const LogLine&), size_t most) {
  std::erase_if(entries, [&](const LogEntry& entry) { return !wanted(entry.line); });
  entries.erase(entries.begin(), entries.end() - static_cast<ptrdiff_t>(std::min(most, entries.size())));
  return entries;
}

}  // namespace

std::vector<LogEntry> InOrder(std::vector<DaemonLog> logs) {
  std::vector<LogEntry> entries;
  for (DaemonLog& log : logs) {
    for (LogLine& line : log.lines) entries.push_back({log.daemon, std::move(line)});
  }
  std::ranges::stable_sort(entries, {}, [](const LogEntry& entry) { return entry.line.micros; });
  return entries;
}

LogSummary Summarize(const std::vector<DaemonLog>& logs) {
  const std::vector<LogEntry> entries = InOrder(logs);
  LogSummary summary{{}, LastOf(entries, IsError, kLastErrors), LastOf(entries, IsAboutSpeed, kLastAboutSpeed)};
  for (const DaemonLog& log : logs) {
    if (!log.failure.empty()) continue;
    LogCounts counts{.daemon = log.daemon, .with_time = log.lines.size()};
    for (const LogLine& line : log.lines) {
      counts.lines += 1 + line.more_lines;
      counts.json += line.json ? 1 : 0;
      ++(IsError(line) ? counts.errors : line.level == 'W' ? counts.warnings : line.level == 'I' ? counts.info : counts.debug);
    }
    summary.counts.push_back(std::move(counts));
  }
  return summary;
}

}  // namespace tusk::cluster
