// Large queries: planned here, run by the cluster as one job, their rows read back as they are asked for.
//
//   TUSK_ASSIGN(auto rows, jobs::RunBatch(fs, sql, find, options, jobs::OnCluster(client, binary, "a report")));
//
// kUnimplemented: the query cannot be cut (plan_fragmenter.h), or names what only a session has; an engine of its own runs it. Errors of the query are as
// FromStatus gives them back.
// Thread: the caller's, which waits.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "mapreduce/client/job_client.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/stage_counters.h"

namespace tusk::sql::jobs {

class Database;

inline constexpr uint64_t kUsualScanBytes = 256ull << 20;

struct BatchOptions {
  uint32_t partitions = 0;  // tasks behind each shuffle; 0: by the size of the tables and the cluster's slots
  uint32_t slots = 3;
  uint64_t partition_bytes = 1ull << 30;        // of the tables, for each of these tasks
  uint64_t small_bytes = 32ull << 20;           // tables up to this size are read whole by each task
  uint64_t broadcast_bytes = 256ull << 20;      // as in FragmenterOptions
  uint64_t large_bytes = 64ull << 20;           // as in FragmenterOptions
  double max_read_amplification = 1.5;          // as in FragmenterOptions
  uint64_t split_bytes = kUsualScanBytes;       // of one of the first tasks; the usual size grows for a wide shuffle
  uint64_t memory_bytes = 512ull << 20;         // of a task's engine; larger sorts, joins and groups go through files
  std::vector<engine::Parameter> parameters{};  // $1, $2 ...
  // Defines the macros that the text names; the tasks get what they stand for.
  std::string macros{};
  std::string folder{};  // new, in the DFS: for the plan and the result, with which it goes
  std::string time_zone = "UTC";
  std::string files{};                 // the rows go there (CopyText), and what comes back tells of the files
  std::string queue{};                 // of the JobTracker; empty: its default
  std::function<bool()> is_stopped{};  // asked while the rows are read; true ends them with an error
  // Where the engine that plans stays between queries, as opening one takes longer than most plans. For the same user and macros only.
  std::shared_ptr<Database>* planner = nullptr;
  uint64_t min_gain_bytes = 256ull << 20;  // as in ReplanLimits
  // Is told why the query starts again with another plan.
  std::function<void(const std::string& reason)> on_restart{};
  // Returns the seed for random(), once it is known that a job will run. Without it, each query draws other values.
  std::function<Result<uint64_t>()> draw_seed{};
};

// How much one of the first tasks reads of tables of this size.
uint64_t ScanBytesFor(uint64_t bytes, uint32_t partitions, const BatchOptions& options);

// Without running anything: for EXPLAIN, and to know whether it can be done.
Result<BatchPlan> PlanBatch(std::shared_ptr<dfs::FileSystem> files, const std::string& sql, engine::FindTable find,
                            const BatchOptions& options);

// Gets the job's counters as they grow and at its end, on any one thread. It returns false to have the job killed.
using KeepRunning = std::function<bool(const JobCounters& counters)>;
// Runs the job to its end. Its output is then published. A query may run several, of which only the last counts.
using RunJob = std::function<Status(mr::JobDescription job, const KeepRunning& keep_running)>;
// `binary`: tusk_sql_batch, a local path. `news` comes on a thread of its own; `is_stopped` is asked again and again, and true kills the job.
// `name` is for a job that has none.
RunJob OnCluster(mr::JobClient& client, std::string binary, std::string name,
                 std::function<void(const mr::JobStatus&)> news = nullptr, std::function<bool()> is_stopped = nullptr);

Result<std::unique_ptr<engine::Rows>> RunBatch(std::shared_ptr<dfs::FileSystem> files, const std::string& sql,
                                               engine::FindTable find, const BatchOptions& options, const RunJob& run);
// The same for fragments that the caller has written.
Result<std::unique_ptr<engine::Rows>> RunBatchPlan(std::shared_ptr<dfs::FileSystem> files, BatchPlan plan,
                                                   const BatchOptions& options, const RunJob& run);

}  // namespace tusk::sql::jobs
