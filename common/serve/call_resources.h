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
#include "common/runtime/fair_share.h"
#include "common/runtime/task.h"
#include "common/serve/memory_budget.h"

namespace tusk::serve {

// Calls `start` with a function that any thread calls once to resume the coroutine.
Task<void> AwaitCallback(std::function<void(std::function<void()>)> start);
// Lets the other calls of the loop run.
Task<void> Yield();

// So long does a request wait for memory, and so often does it try.
inline constexpr std::chrono::milliseconds kMemoryPatience{10'000}, kMemoryPause{20};
// Waits until the reservation has this size. Errors: NoRoomForRequest.
Task<Status> AwaitMemory(Reservation* reservation, size_t bytes);
Status NoRoomForRequest(size_t bytes);
// The error that replaces a reply. Clients repeat a call after it only if that is safe.
Status NoRoomForReply();

class CallResources {
 public:
  CallResources(size_t max_bytes, size_t max_threads)
      : memory_(max_bytes), jobs_(max_threads), max_threads_(FairShare::CapacityOf(max_threads)) {}
  ~CallResources();

  // A job never waits for a thread, because it may be the answer that the other threads wait for. Threads are created as needed,
  // and end when they are idle. Users share them as in fair_share.h; the server's own jobs have the empty name.
  // Errors: kResourceExhausted if the job has not run.
  Task<Status> RunBlocking(std::string user, std::function<Status()> job);
  void Spawn(asio::io_context& loop, Task<void> task);
  size_t running_tasks() const { return tasks_; }
  MemoryBudget& memory() { return memory_; }

 private:
  struct IdleThread {
    std::function<void()> job;
    std::condition_variable woken;
  };

  bool StartJob(std::function<void()> job);
  void RunJobs(std::function<void()> job);

  MemoryBudget memory_;
  SharedPlaces jobs_;
  const size_t max_threads_;
  std::atomic<size_t> tasks_ = 0;
  std::mutex mutex_;
  std::condition_variable thread_ended_;
  // The one that has worked last is used first, so that the others can end.
  std::list<IdleThread*> idle_;
  size_t threads_ = 0;
  bool is_stopping_ = false;
};

}  // namespace tusk::serve
