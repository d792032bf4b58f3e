// Makes a compaction pause while other threads want its processor. It would otherwise use a whole processor for seconds, and calls
// would queue behind it. A lower priority does not help, because Linux shares processors by session or cgroup first.
//
// Thread: the compaction's.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

namespace tusk::tablets {

struct ThreadUsage {
  static ThreadUsage OfThisThread();

  std::chrono::microseconds processor_time{};
  // How often the kernel has given its processor to another thread.
  int64_t preemptions = 0;
};

class CompactionPacer {
 public:
  // Takes the usage after each slice of work, and returns how long to pause.
  std::chrono::microseconds PauseAfter(const ThreadUsage& usage);

 private:
  std::optional<ThreadUsage> last_;
};

}  // namespace tusk::tablets
