// The notices that the planner and the threads of scans have for the user of a statement. Many files can cause the same kind of
// notice, so only the first one with each hint is kept.
//
// Thread: any.
#pragma once

#include <algorithm>
#include <mutex>
#include <utility>
#include <vector>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::engine {

class ScanNotices {
 public:
  void Add(SqlError notice) {
    const std::lock_guard lock(mutex_);
    if (std::ranges::count(notices_, notice.hint, &SqlError::hint) == 0) notices_.push_back(std::move(notice));
  }
  std::vector<SqlError> Take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(notices_, {});
  }

 private:
  std::mutex mutex_;
  std::vector<SqlError> notices_;
};

}  // namespace tusk::sql::engine
