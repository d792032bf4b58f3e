// Writes the history of each ended job into the DFS (mapreduce/history), and deletes old ones.
//
// No job waits for it, and none fails by it: it takes what it writes from the job table after the end of the job, one job at a
// time, and tries again while the DFS is away.
// Recovery: what a JobTracker did not get to write is written by the next one, from the job table that its journal gives.
// Thread:   jobtracker loop; the DFS is called on the worker pool.
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "common/runtime/wakeup.h"
#include "common/runtime/worker_pool.h"
#include "mapreduce/history/history_files.h"
#include "mapreduce/jobtracker/job_finisher.h"
#include "mapreduce/jobtracker/shell.h"

namespace tusk::mr::jobtracker {

struct EndedJob {
  std::string id;
  int64_t finished_ms = 0;
};
// Of the jobs that have ended, oldest first, those without a file that the limits would keep.
std::vector<std::string> MissingRecords(const std::vector<EndedJob>& ended, const std::vector<history::KeptJob>& kept,
                                        const history::Limits& limits, int64_t now_ms);

class HistoryKeeper {
 public:
  struct Options {
    std::string folder;  // empty: nothing is kept
    history::Limits limits;
    std::function<Status()> repair_staging{};  // The folder is inside the staging directory by default.
  };
  HistoryKeeper(Options options, LoopThread& loop, const Clock& clock, WorkerPool& pool, Shell& shell,
                JobFinisher::FileSystemSource source);

  // The ends of its last attempts are in the journal up to `last`.
  void Ended(const std::string& job, coordination::LogIndex last);
  // `ended`: the jobs that ended in earlier terms.
  Task<void> RunForever(std::vector<EndedJob> ended);

 private:
  struct Waiting {
    std::string job;
    coordination::LogIndex last = 0;
  };
  using Work = std::function<Status(dfs::FileSystem&)>;
  Task<Status> OnDfs(Work work);
  // These two answer false when the term ends.
  Task<bool> Prepare(std::vector<EndedJob> ended);
  Task<bool> WriteFirst();

  const Options options_;
  LoopThread& loop_;
  const Clock& clock_;
  WorkerPool& pool_;
  Shell& shell_;
  const JobFinisher::FileSystemSource source_;
  std::deque<Waiting> waiting_;
  Wakeup news_;
};

}  // namespace tusk::mr::jobtracker
