// The job of one continuous view: a thread that runs its micro-batches with the privileges of its owner, and starts again after
// every error.
//
// Thread: the methods are for the thread that has made the job. Its destructor waits for the job's own thread.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "dfs/client/change_watch.h"
#include "sqlgateway/views/cluster_queries.h"
#include "sqlgateway/views/maintainer.h"
#include "sqlgateway/views/view_discovery.h"
#include "sqlgateway/views/view_status.h"

namespace tusk::sql::views {

class ViewJob {
 public:
  struct Options {
    FoundView view{};
    // The spill folder is local, and the job's own.
    std::string warehouse{}, spill_folder{};
    // Returns a connection to the DFS with the privileges of a user. It is called from any thread.
    warehouse::FilesOfUser files_of{};
    ClusterQueries cluster;
  };

  explicit ViewJob(Options options);
  ~ViewJob();
  ViewJob(const ViewJob&) = delete;

  // Interrupts the job without waiting for it. A query that begins just afterwards needs another call.
  void Stop();
  bool has_ended() const { return has_ended_; }
  // Whether the view reads another user's Kafka table with that user's password, which a task of its owner must not get.
  bool borrows_password() const { return borrows_password_; }
  // Its gateway and its time of renewal are not set.
  ViewStatus status() const;
  std::chrono::nanoseconds ProcessorTime();

 private:
  void Run();
  // Returns when the job is stopped, or with the error that ends its maintainer.
  Status Maintain();
  Status OpenWarehouse();
  Status FlushInput(const std::string& table, rowlog::Position end);
  void Tidy(Maintainer& maintainer, bool has_committed);
  void Report(const Maintainer& maintainer, bool has_committed);
  // Returns false if the job is stopped.
  bool SleepUntil(std::chrono::steady_clock::time_point time);

  // Returns false if the job is stopped.
  bool AwaitChange(const dfs::ChangeWatch& watch, const Maintainer& maintainer);

  Options options_;

  // These belong to the job's thread. The first two count failures in a row.
  int failures_ = 0, failed_computations_ = 0;
  std::chrono::steady_clock::time_point step_began_{}, delete_unused_at_{};
  // When the view last had a commit, or the job began.
  std::chrono::steady_clock::time_point changed_at_ = std::chrono::steady_clock::now();
  std::unique_ptr<warehouse::Warehouse> flusher_;

  mutable std::mutex mutex_;
  std::condition_variable signal_;
  bool is_stopped_ = false;
  // Only the job's thread replaces it, while it holds the mutex.
  std::unique_ptr<warehouse::Warehouse> warehouse_;
  ViewStatus status_;

  std::atomic<bool> has_ended_ = false, borrows_password_ = false;
  std::thread thread_;
};

}  // namespace tusk::sql::views
