#include "sqlgateway/execution/jobs/progress_reporter.h"

#include <algorithm>
#include <chrono>

namespace tusk::sql::jobs {
namespace {

constexpr std::chrono::milliseconds kPause{200};

}  // namespace

ProgressReporter::ProgressReporter(duckdb::Connection& connection, mr::TaskProgress& progress)
    : connection_(connection), progress_(progress), thread_([this] { Run(); }) {}

ProgressReporter::~ProgressReporter() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

void ProgressReporter::SetShare(double before, double share) {
  const std::lock_guard lock(mutex_);
  before_ = before;
  share_ = share;
}

void ProgressReporter::Run() {
  std::unique_lock lock(mutex_);
  while (!changed_.wait_for(lock, kPause, [this] { return over_; })) {
    if (share_ > 0) {
      progress_.Set(before_ + share_ * std::clamp(connection_.GetQueryProgress() / 100, 0.0, 1.0));
    } else {
      progress_.Beat();
    }
    if (progress_.killed()) connection_.Interrupt();
  }
}

}  // namespace tusk::sql::jobs
