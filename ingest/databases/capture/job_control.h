// What the thread of a subscription's job shares with the thread that supervises it: its status, and the request to stop.
//
// Thread: any.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>

#include "sqlgateway/storage/subscriptions/status.h"

namespace tusk::databases::capture {

class JobControl {
 public:
  void Stop() {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
    stop_signal_.notify_all();
  }
  // Waits for that long, and fails with kCancelled as soon as the job is stopped.
  Status Continue(std::chrono::steady_clock::duration pause = {}) {
    std::unique_lock lock(mutex_);
    if (pause.count() > 0) stop_signal_.wait_for(lock, pause, [this] { return is_stopped_; });
    return is_stopped_ ? Cancelled("the job has been stopped") : OkStatus();
  }

  sql::subscriptions::SubscriptionStatus status() const {
    const std::lock_guard lock(mutex_);
    return status_;
  }
  template <class Function>
  void Update(const Function& change) {
    const std::lock_guard lock(mutex_);
    change(status_);
  }

 private:
  mutable std::mutex mutex_;
  std::condition_variable stop_signal_;
  bool is_stopped_ = false;
  sql::subscriptions::SubscriptionStatus status_;
};

}  // namespace tusk::databases::capture
