// Tells the TaskTracker every `every` how far the current attempt is.
//
// Owner:  the process, for all its attempts: most end before the first report, and a thread of its own for each costs more than
//         a small task.
// Thread: its own reports; Watch on the attempt's. The umbilical outlives it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "mapreduce/records/progress.h"
#include "mapreduce/task/environment.h"

namespace tusk::mr {

inline constexpr std::chrono::milliseconds kReportEvery{500};

class ProgressReporter {
 public:
  ProgressReporter(Umbilical& umbilical, std::chrono::milliseconds every);
  ~ProgressReporter();
  ProgressReporter(const ProgressReporter&) = delete;

  // While it lives, `progress` is reported. When it has ended, no report is on its way.
  class Watch {
   public:
    Watch(ProgressReporter& reporter, TaskProgress& progress) : reporter_(reporter) { reporter_.Change(&progress); }
    ~Watch() { reporter_.Change(nullptr); }
    Watch(const Watch&) = delete;

   private:
    ProgressReporter& reporter_;
  };

 private:
  void Change(TaskProgress* progress);
  void Run();

  Umbilical& umbilical_;
  const std::chrono::milliseconds every_;
  std::mutex mutex_;
  std::condition_variable changed_;
  TaskProgress* progress_ = nullptr;
  uint64_t beats_ = 0;  // those that were reported
  bool reporting_ = false;
  bool stopped_ = false;
  std::thread thread_;
};

}  // namespace tusk::mr
