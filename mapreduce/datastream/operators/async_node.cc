#include "mapreduce/datastream/operators/async_node.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace tusk::stream {

struct LookupThreads::Queue {
  std::mutex mutex;
  std::condition_variable changed;
  std::deque<std::function<void()>> jobs;
  size_t max_threads = 0, threads = 0, idle_threads = 0;
  bool is_closed = false;

  void Work() {
    std::unique_lock lock(mutex);
    while (true) {
      ++idle_threads;
      changed.wait(lock, [this] { return is_closed || !jobs.empty(); });
      --idle_threads;
      if (is_closed) return;
      std::function<void()> job = std::move(jobs.front());
      jobs.pop_front();
      lock.unlock();
      job();
      job = nullptr;
      lock.lock();
    }
  }
};

LookupThreads::LookupThreads(size_t max_threads) : queue_(std::make_shared<Queue>()) { queue_->max_threads = max_threads; }

LookupThreads::~LookupThreads() {
  const std::lock_guard lock(queue_->mutex);
  queue_->is_closed = true;
  queue_->jobs.clear();
  queue_->changed.notify_all();
}

void LookupThreads::Run(std::function<void()> job) {
  const std::lock_guard lock(queue_->mutex);
  queue_->jobs.push_back(std::move(job));
  if (queue_->jobs.size() > queue_->idle_threads && queue_->threads < queue_->max_threads) {
    std::thread([queue = queue_] { queue->Work(); }).detach();
    ++queue_->threads;
  }
  queue_->changed.notify_one();
}

}  // namespace tusk::stream
