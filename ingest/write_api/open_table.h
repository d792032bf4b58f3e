// A table that is being written: requests wait in line while the last group goes to the disks, and are the next group. So a sync is shared by as many
// as there are, and a table that is slow holds up no other.
//
// Thread: any; answers come on its own, which it has while it is in use. Owner: Tables, and connections.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "common/runtime/worker_pool.h"
#include "ingest/write_api/engine_pool.h"
#include "ingest/write_api/log_writer.h"
#include "ingest/write_api/metrics.h"

namespace tusk::sql::ingest {

class OpenTable {
 public:
  struct Dependencies {
    EnginePool& engines;
    WorkerPool& flush_pool;
    IngestMetrics& metrics;
    std::chrono::milliseconds flush_interval;
    bool compacts_files = true;
  };
  OpenTable(LogWriter::Options options, const Dependencies& dependencies);
  ~OpenTable();

  void Submit(Request request, std::function<void(Answer)> done);
  Answer Ask(Request request);
  // As it is now; waits for the DFS, but not for what is being written.
  Result<SchemaPtr> ReadSchema();
  // Answers what waits, flushes what is written, and refuses what comes; Wait until that is done.
  void Stop();
  void Wait();

  struct Facts {
    SchemaPtr schema{};  // the newest that was read
    bool in_use = false;
    uint64_t waiting_bytes = 0, backlog_bytes = 0;  // for the disks; to be flushed
    uint64_t rows = 0, dead_letters = 0, streams = 0;
    std::string problem{};  // of the last flush
  };
  Facts facts() const;
  const std::string& folder() const { return folder_; }
  const std::shared_ptr<dfs::FileSystem>& files() const { return files_; }  // with its owner's rights

 private:
  using Lock = std::unique_lock<std::mutex>;
  Result<SchemaPtr> Describe(const tables::Snapshot& table);
  void Run();
  void WriteGroup(Lock& lock);
  void BeginFlush();
  void FlushToParquet(const FlushPlan& plan, uint64_t bytes, TimePoint since);
  void NoteBacklog();

  const std::string folder_;
  const std::shared_ptr<dfs::FileSystem> files_;
  const Dependencies dependencies_;
  const tables::CheckpointFormat format_;
  LogWriter writer_;  // the thread's

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::pair<Request, std::function<void(Answer)>>> waiting_;
  Facts facts_;
  int64_t schema_version_ = -1;                                         // of the table
  tables::SnapshotPtr known_;                                           // to ReadSchema
  uint64_t written_bytes_ = 0, planned_bytes_ = 0, flushed_bytes_ = 0;  // of the writer's count
  TimePoint unplanned_since_{};
  bool flushing_ = false, stopping_ = false, log_is_missing_ = false;
  std::thread thread_;
};

}  // namespace tusk::sql::ingest
