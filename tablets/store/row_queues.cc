#include "tablets/store/row_queues.h"

#include <algorithm>

#include "tablets/model/timestamps.h"
#include "tablets/store/row_locks.h"

namespace tusk::tablets {

bool CanJoinGroup(const Table& table, const wire::ChangeRequest& request) {
  constexpr size_t kMaxGroupedBytes = 64 << 10;
  if (request.changes_size() != 1) return false;
  // The server gives all puts of a group one timestamp, so they would replace each other's versions.
  const auto adds_version = [&](const bt::Mutation& mutation) {
    if (mutation.set_cell().timestamp_micros() != kServerTime) return false;
    const Result<const Family*> family = table.GetFamily(mutation.set_cell().family_name());
    return family.ok() && !(*family)->IsGarbage(/*newer_versions=*/1, 0, 0);
  };
  const wire::RowChange& change = request.changes(0);
  return !change.has_sequence() && change.ByteSizeLong() <= kMaxGroupedBytes &&
         std::ranges::none_of(change.mutations(), adds_version) && std::ranges::none_of(change.false_mutations(), adds_version);
}

void RowQueues::Run(const std::string& row, QueuedWrite* write, const Commit& commit) {
  std::unique_lock lock(mutex_);
  std::vector<Waiter*>& queue = queues_[row];
  write->status = RowLocks::CheckHasRoom(row, queue.size());
  if (!write->status.ok()) return;
  Waiter self{write, queue.empty()};
  queue.push_back(&self);
  self.changed.wait(lock, [&] { return self.leads || self.is_done; });
  if (self.is_done) return;

  std::vector<QueuedWrite*> group;
  for (const Waiter* const waiter : queue) {
    if (&waiter->write->table != &write->table) break;
    group.push_back(waiter->write);
  }
  lock.unlock();
  commit(group);
  lock.lock();
  for (Waiter* const waiter : std::span(queue).first(group.size())) {
    waiter->is_done = true;
    waiter->changed.notify_one();
  }
  queue.erase(queue.begin(), queue.begin() + std::ssize(group));
  if (queue.empty()) {
    queues_.erase(row);
  } else {
    queue.front()->leads = true;
    queue.front()->changed.notify_one();
  }
}

}  // namespace tusk::tablets
