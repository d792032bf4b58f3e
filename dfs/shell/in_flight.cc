#include "dfs/shell/in_flight.h"

#include <algorithm>
#include <utility>

namespace tusk::dfs::shell {

void InFlight::Add(std::vector<std::string> paths, std::function<Report()> work) {
  ++added_;
  if (added_ <= kSequentialFiles) return work()();
  const auto conflicts = [&](const Entry& entry) { return std::ranges::find_first_of(paths, entry.paths) != paths.end(); };
  while (entries_.size() >= kMaxFiles || std::ranges::any_of(entries_, conflicts)) ReportOldest();
  entries_.push_back({std::move(paths), std::async(std::launch::async, std::move(work))});
}

void InFlight::Drain() {
  while (!entries_.empty()) ReportOldest();
}

void InFlight::ReportOldest() {
  const Report report = entries_.front().report.get();
  entries_.pop_front();
  report();
}

}  // namespace tusk::dfs::shell
