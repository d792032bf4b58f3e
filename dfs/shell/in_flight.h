// Overlaps the round trips for many small files, and reports their outcomes in the order in which they were added.
//
// The first files are done one at a time, so a short command starts no thread.
// Thread: one, on which the reports run too.
#pragma once

#include <deque>
#include <functional>
#include <future>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

inline constexpr uint64_t kSmallFileBytes = 4 << 20;
// Whether the round trips for this file take longer than its bytes.
inline bool IsSmallFile(const FileStatus& file) {
  return !file.is_directory && file.symlink.empty() && file.length <= kSmallFileBytes;
}

class InFlight {
 public:
  static constexpr size_t kMaxFiles = 8, kSequentialFiles = 16;
  using Report = std::function<void()>;

  ~InFlight() { Drain(); }

  // `work` may run on another thread. It begins after all earlier work that has one of the same `paths`.
  void Add(std::vector<std::string> paths, std::function<Report()> work);
  // Waits for all work, and reports it.
  void Drain();

 private:
  struct Entry {
    std::vector<std::string> paths;
    std::future<Report> report;
  };
  void ReportOldest();

  size_t added_ = 0;
  std::deque<Entry> entries_;
};

}  // namespace tusk::dfs::shell
