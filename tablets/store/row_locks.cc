#include "tablets/store/row_locks.h"

#include <algorithm>

#include "tablets/model/key_range.h"

namespace tusk::tablets {

Status RowLocks::CheckHasRoom(const std::string& row, size_t queued) {
  if (queued <= kMaxWaitersPerRow) return OkStatus();
  return ResourceExhausted("too many writes are waiting for row " + QuoteKey(row) + "; spread them over more rows");
}

RowLocks::Guard::Guard(RowLocks& locks, std::vector<std::string> rows) : locks_(locks), rows_(std::move(rows)) {
  std::ranges::sort(rows_);
  rows_.erase(std::unique(rows_.begin(), rows_.end()), rows_.end());
  std::unique_lock lock(locks_.mutex_);
  locks_.changed_.wait(lock, [&] { return !locks_.is_all_locked_; });
  for (const std::string& row : rows_) {
    const auto queue = locks_.queues_.find(row);
    if (queue != locks_.queues_.end()) status_ = CheckHasRoom(row, queue->second.size());
    if (!status_.ok()) return;
  }
  for (const std::string& row : rows_) {
    std::vector<Guard*>& queue = locks_.queues_[row];
    if (!queue.empty()) ++rows_awaited_;
    queue.push_back(this);
  }
  granted_.wait(lock, [&] { return rows_awaited_ == 0; });
}

bool RowLocks::Guard::TryAdd(const std::vector<std::string>& rows) {
  const std::lock_guard lock(locks_.mutex_);
  const auto is_taken = [this](const std::string& row) {
    const auto queue = locks_.queues_.find(row);
    return queue != locks_.queues_.end() && queue->second.front() != this;
  };
  if (locks_.is_all_locked_ || std::ranges::any_of(rows, is_taken)) return false;
  for (const std::string& row : rows) {
    if (locks_.queues_.try_emplace(row, 1, this).second) rows_.push_back(row);
  }
  return true;
}

RowLocks::Guard::~Guard() {
  if (!status_.ok()) return;
  const std::lock_guard lock(locks_.mutex_);
  for (const std::string& row : rows_) {
    const auto queue = locks_.queues_.find(row);
    queue->second.erase(queue->second.begin());
    if (queue->second.empty()) {
      locks_.queues_.erase(queue);
    } else if (Guard* const next = queue->second.front(); --next->rows_awaited_ == 0) {
      next->granted_.notify_one();
    }
  }
  if (locks_.is_all_locked_ && locks_.queues_.empty()) locks_.changed_.notify_all();
}

void RowLocks::lock() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] { return !is_all_locked_; });
  is_all_locked_ = true;
  changed_.wait(lock, [&] { return queues_.empty(); });
}

void RowLocks::unlock() {
  const std::lock_guard lock(mutex_);
  is_all_locked_ = false;
  changed_.notify_all();
}

}  // namespace tusk::tablets
