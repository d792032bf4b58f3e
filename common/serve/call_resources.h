// What all calls of a server share: a budget of memory, and threads for the steps that block.
//
// Thread: any. A coroutine always resumes on its own loop.
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>

#include "common/base/status.h"
#include "common/runtime/task.h"

namespace tusk::serve {

// Calls `start` with a function that any thread calls once to resume the coroutine.
Task<void> AwaitCallback(std::function<void(std::function<void()>)> start);
// Lets the other calls of the loop run.
Task<void> Yield();

class CallResources {
 public:
  // The part of the budget that one buffer uses.
  class Reservation {
   public:
    explicit Reservation(CallResources& resources) : resources_(resources) {}
    ~Reservation() { Resize(0); }
    Reservation(const Reservation&) = delete;

    // For bytes that exist already. It may exceed the budget.
    void Resize(size_t bytes);
    // For a request that has not been read yet. Small ones may use a quarter more, so that large ones cannot hold them up.
    bool TryAdmit(size_t bytes);
    // Errors: kResourceExhausted after some seconds without room.
    Task<Status> Admit(size_t bytes);

   private:
    CallResources& resources_;
    size_t bytes_ = 0;
  };

  CallResources(size_t max_bytes, size_t max_threads) : max_bytes_(max_bytes), max_threads_(max_threads) {}
  ~CallResources();

  // A job never waits for a thread, because it may be the answer that the other threads wait for. Threads are created as needed,
  // and end when they are idle. Errors: kResourceExhausted if the job has not run.
  Task<Status> RunBlocking(std::function<Status()> job);
  void Spawn(asio::io_context& loop, Task<void> task);
  size_t running_tasks() const { return tasks_; }
  size_t reserved_bytes() const { return reserved_bytes_; }

 private:
  struct IdleThread {
    std::function<void()> job;
    std::condition_variable woken;
  };

  bool StartJob(std::function<void()> job);
  void RunJobs(std::function<void()> job);

  const size_t max_bytes_, max_threads_;
  std::atomic<size_t> reserved_bytes_ = 0, tasks_ = 0;
  std::mutex mutex_;
  std::condition_variable thread_ended_;
  // The one that has worked last is used first, so that the others can end.
  std::list<IdleThread*> idle_;
  size_t threads_ = 0;
  bool is_stopping_ = false;
};

}  // namespace tusk::serve
