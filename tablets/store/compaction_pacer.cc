#include "tablets/store/compaction_pacer.h"

#include <glog/logging.h>
#include <sys/resource.h>

#include <algorithm>
#include <ctime>
#include <utility>

namespace tusk::tablets {

ThreadUsage ThreadUsage::OfThisThread() {
  timespec time{};
  rusage usage{};
  PCHECK(::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time) == 0 && ::getrusage(RUSAGE_THREAD, &usage) == 0);
  return {std::chrono::seconds(time.tv_sec) + std::chrono::microseconds(time.tv_nsec / 1000), usage.ru_nivcsw};
}

std::chrono::microseconds CompactionPacer::PauseAfter(const ThreadUsage& usage) {
  // A compaction keeps a quarter of a processor however busy the machine is.
  constexpr int kPausePerWork = 3;
  constexpr std::chrono::microseconds kLongestPause{20'000};
  const std::optional<ThreadUsage> last = std::exchange(last_, usage);
  if (!last || usage.preemptions == last->preemptions) return {};
  return std::min(kPausePerWork * (usage.processor_time - last->processor_time), kLongestPause);
}

}  // namespace tusk::tablets
