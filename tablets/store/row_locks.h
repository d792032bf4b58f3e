// The locks of a tablet's rows. Requests for a row get it in the order of their arrival, and a request queues for all its rows
// at once, so none can starve or deadlock.
//
// Thread: any.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "common/base/status.h"

namespace tusk::tablets {

class RowLocks {
 public:
  // Each waiting request holds memory or a thread, so one row may not take it all.
  static constexpr size_t kMaxWaitersPerRow = 1000;
  // Fails if no further request may join a queue of this length, whose first one holds the row.
  static Status CheckHasRoom(const std::string& row, size_t queued);

  class Guard {
   public:
    // Waits for the rows, which may repeat.
    Guard(RowLocks& locks, std::vector<std::string> rows);
    // It holds no row at first.
    explicit Guard(RowLocks& locks) : locks_(locks) {}
    ~Guard();
    Guard(const Guard&) = delete;
    // kResourceExhausted: too many requests wait for one of the rows, and none of them is locked.
    const Status& status() const { return status_; }
    // Adds all of the rows without waiting, or none if another guard has one or all rows are wanted.
    bool TryAdd(const std::vector<std::string>& rows);

   private:
    RowLocks& locks_;
    std::vector<std::string> rows_;
    Status status_;
    size_t rows_awaited_ = 0;
    std::condition_variable granted_;
  };

  // These lock and unlock all rows, for std::lock_guard. Requests that arrive meanwhile wait.
  void lock();
  void unlock();

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_all_locked_ = false;
  // The first guard in a queue holds the row.
  std::unordered_map<std::string, std::vector<Guard*>> queues_;
};

}  // namespace tusk::tablets
