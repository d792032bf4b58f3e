// Runs the fragments of one task, with what others have made for it.
//
// The tasks of a process, which are of one job, use one engine after each other, with the memory that it has touched; one that fails takes it along.
// Errors: as engine/errors.h says, as a Status; of the file system, its own. Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/execution/jobs/exchange.h"
#include "sqlgateway/execution/jobs/progress_reporter.h"
#include "sqlgateway/execution/jobs/stage_counters.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {

class FragmentRunner {
 public:
  // Opens the engine ahead of the first task, also for processes that are forked later. Where it cannot be opened, each task tries for itself, and tells.
  static void Prepare();

  // `plan`, `files` and `progress` must live as long.
  FragmentRunner(const BatchPlan& plan, dfs::FileSystem& files, const DatabaseOptions& options, mr::TaskProgress& progress);
  ~FragmentRunner();

  // The next chunk for this task, in the order of their keys; false: there is none. What `chunk` points to is valid until the next call.
  using Next = std::function<bool(ChunkKey* key, std::string_view* chunk)>;
  // An error that comes instead of rows is answered.
  Status Receive(const Next& next);
  // What runs from now on is `share` of the task's work, behind `before`.
  void SetShare(double before, double share) { reporter_->SetShare(before, share); }
  // `attempt`: a name for files that no other attempt has. `seed` is the job's, so random() repeats its values in each attempt.
  // The fragment's SQL can read the variables `task` and `tasks`.
  Status Run(uint32_t fragment, uint32_t task, const TaskSplits& splits, const std::string& attempt, uint64_t seed,
             const EmitChunk& emit, StageOutput* output);

 private:
  class ReceivedChunks;
  struct Engine;
  Status Guarded(const std::function<Status()>& work);

  std::unique_ptr<Engine> engine_;
  bool has_failed_ = false;
  std::string drops_;  // SQL that removes what has arrived
  const BatchPlan& plan_;
  dfs::FileSystem& files_;
  const DatabaseOptions options_;
  mr::TaskProgress& progress_;
  std::unique_ptr<ProgressReporter> reporter_;
};

}  // namespace tusk::sql::jobs
