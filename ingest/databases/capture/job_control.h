// What the thread of a subscription's job shares with the thread that supervises it: its status, and the request to stop.
//
// Thread: any.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>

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

  // Whatever holds the job up beyond this time shows as lag.
  void ExpectCommit(std::chrono::steady_clock::time_point time) {
    const std::lock_guard lock(mutex_);
    commit_due_ = time;
  }
  bool expects_commit() const {
    const std::lock_guard lock(mutex_);
    return commit_due_.has_value();
  }

  sql::subscriptions::SubscriptionStatus status() const {
    const std::lock_guard lock(mutex_);
    sql::subscriptions::SubscriptionStatus status = status_;
    // Each change of the status is written to the DFS, so this counts whole seconds.
    const auto now = std::chrono::steady_clock::now();
    const int64_t late_s = std::chrono::floor<std::chrono::seconds>(now - commit_due_.value_or(now)).count();
    if (late_s > 0) status.lag_ms = std::max(status.lag_ms.value_or(0), late_s * 1000);
    return status;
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
  std::optional<std::chrono::steady_clock::time_point> commit_due_;
  sql::subscriptions::SubscriptionStatus status_;
};

}  // namespace tusk::databases::capture
