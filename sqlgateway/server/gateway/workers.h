// The pool of warm worker processes, and the sessions that wait for one.
//
// One more than are in use is kept ready, up to the highest number. One that ends is replaced; so is one that has grown beyond its memory, when it
// is free. Processes are started and reaped on a thread of their own, which lives as long as they: a child dies with the thread that started it.
// Users share them as in common/runtime/fair_share.h, so there are more than the highest number while a user needs the reserve.
// Thread: the gateway's loop; Stop off it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/runtime/fair_queue.h"
#include "common/runtime/loop_thread.h"
#include "common/runtime/worker_pool.h"
#include "sqlgateway/server/gateway/worker.h"

namespace tusk::sql::gateway {

class Workers {
 public:
  struct Options {
    std::string program;
    std::vector<std::string> environment;
    size_t most = 4;
    uint64_t memory = 0;  // of one, in bytes
  };
  using Answer = std::function<std::string(Worker&, const Message&)>;
  Workers(LoopThread& loop, SharedReadBuffer& buffer, Options options, Answer answer,
          std::function<void(CompactionCandidate)> needs_compaction);
  ~Workers();

  void Start();
  // A free one, if there is: the worker `before` if that is free. Else null, and OnWorker or OnNoWorker follows.
  std::shared_ptr<Worker> Acquire(WorkerClient& worker_client, uint64_t before);
  void Forget(WorkerClient& worker_client);  // no longer waits
  // Whether Acquire returns a worker, whoever asks.
  bool has_free() const { return queue_.size() == 0 && FindFree(0) != nullptr && Share().held() < options_.most; }
  void Check();  // once a second
  void Stop();   // ends and reaps all

  // For pages.
  const std::map<uint64_t, std::shared_ptr<Worker>>& all() const { return workers_; }
  size_t waiting() const { return queue_.size(); }
  uint64_t started() const { return next_id_ - 1; }
  // How many workers were replaced because their engine had failed for good, and the wall time of the last one (0: never).
  uint64_t invalidated() const { return invalidated_; }
  int64_t last_invalidated_ms() const { return last_invalidated_ms_; }
  Status Ready() const;  // why none can start

 private:
  FairShare Share() const;
  void ServeWaiting();
  void KeepReady();
  size_t CountWithLocks() const;
  std::string AnswerAboutLocks(Worker& worker, bool wants_locks);
  void StartOne();
  void OnStarted(Result<WorkerProcess> process);
  void OnFree(Worker& worker);
  void OnEnded(Worker& worker);
  void Reap(pid_t pid, bool came_up);
  bool IsTooLarge(Worker& worker) const;
  void NoteFailure(const std::string& why);
  std::shared_ptr<Worker> FindFree(uint64_t before) const;

  LoopThread& loop_;
  SharedReadBuffer& buffer_;
  const Options options_;
  const Worker::Dependencies dependencies_;
  WorkerPool processes_{{.name = "sql-workers", .threads = 1}};
  std::map<uint64_t, std::shared_ptr<Worker>> workers_;
  std::map<uint64_t, WorkerClient*> waiting_clients_;  // who is in queue_
  FairQueue<uint64_t> queue_;
  // The user of each worker that is in use, also while it is being cleared.
  std::map<uint64_t, std::string> users_;
  uint64_t next_id_ = 1;
  size_t starting_ = 0;  // not in workers_ yet
  int failures_ = 0;     // starts in a row that brought no worker up
  uint64_t invalidated_ = 0;
  int64_t last_invalidated_ms_ = 0;
  std::string last_failure_;
  TimePoint next_start_;
  bool stopping_ = false;
};

}  // namespace tusk::sql::gateway
